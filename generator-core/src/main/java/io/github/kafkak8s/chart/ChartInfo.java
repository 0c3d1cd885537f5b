package io.github.kafkak8s.chart;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The fields of {@code Chart.yaml} that do not come from the cluster's description.
 *
 * @param version the chart's version, in SemVer 2 without build metadata; {@link ChartVersion} derives one from a Maven
 *     version
 * @param maintainers the chart's maintainers, in the order in which they are listed
 */
public record ChartInfo(String version, List<Maintainer> maintainers) {
    /** @throws IllegalArgumentException if the version is not SemVer 2, or has build metadata after a {@code +} */
    public ChartInfo {
        Objects.requireNonNull(version, "version is null");
        maintainers = List.copyOf(maintainers);
        if (!ChartVersion.isSemVer(version)) {
            throw new IllegalArgumentException("chart version: \"" + version
                    + "\" must be a SemVer 2 version without build metadata, such as 1.2.3");
        }
    }

    /**
     * Returns chart information with the version of a Maven project and no maintainers.
     *
     * @throws IllegalArgumentException if the project's version cannot be {@linkplain ChartVersion#of converted} to a
     *     chart version
     */
    public static ChartInfo of(String projectVersion) {
        return new ChartInfo(ChartVersion.of(projectVersion), List.of());
    }

    /**
     * A person or team that maintains the chart.
     *
     * @param name the maintainer's name, which Helm requires
     * @param email an email address; {@code helm lint} rejects an invalid address
     * @param url a web page; {@code helm lint} rejects an invalid URL
     */
    public record Maintainer(String name, Optional<String> email, Optional<String> url) {
        /** @throws IllegalArgumentException if the name is blank */
        public Maintainer {
            Objects.requireNonNull(email, "email is null");
            Objects.requireNonNull(url, "url is null");
            if (name.isBlank()) {
                throw new IllegalArgumentException("maintainer name: is blank, but Helm requires a name");
            }
        }
    }
}
