package io.github.kafkak8s.takeover.comparison;

import java.util.List;

/**
 * The differences between the old installation and the rendered description, for the page.
 *
 * @param ofPods a sentence for each listener, for each port that closes, and for each user ID that may change
 */
public record Changes(List<Setting> settings, List<String> ofPods) {
    /**
     * A setting whose effective value changes. The values contain no secrets.
     *
     * @param servers the name of the old StatefulSet, Deployment or custom resource
     */
    public record Setting(String servers, String key, String before, String after) {}
}
