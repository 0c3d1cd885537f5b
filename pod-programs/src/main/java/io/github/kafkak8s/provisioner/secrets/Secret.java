package io.github.kafkak8s.provisioner.secrets;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** A Secret as it was read. No record, which would show its content as text. */
public final class Secret {
    private final String name;
    private final String title;
    private final JsonNode json;

    Secret(String name, String title, JsonNode json) {
        this.name = name;
        this.title = title;
        this.json = json;
    }

    public String name() {
        return name;
    }

    /** As messages name it: with its namespace, unless that is the Job's. */
    public String title() {
        return title;
    }

    String version() {
        return json.at("/metadata/resourceVersion").asText();
    }

    /** The cluster whose description has it; empty for one that others make. */
    public String cluster() {
        return json.at("/metadata/labels").path("app.kubernetes.io/instance").asText();
    }

    /** Whether it has text for all these keys. */
    public boolean has(String... keys) {
        for (String key : keys) {
            if (get(key).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** Empty if the key is missing. */
    public String get(String key) {
        return new String(Base64.getDecoder().decode(json.path("data").path(key).asText()), StandardCharsets.UTF_8);
    }
}
