package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.ImageReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The committed chart {@code charts/kafka}, which people install without any Java. */
final class ReadyChart {
    /** The name of the release in the chart's README.md. */
    static final String RELEASE = "kafka";

    static final Path FOLDER = Path.of(System.getProperty("rootDirectory")).resolve("charts/kafka");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    private ReadyChart() {}

    static Helm release(String namespace) {
        return new Helm(FOLDER, RELEASE, namespace);
    }

    /** These values, and a few that spare the CPU of a test machine. */
    static Map<String, Object> values(Map<String, Object> own) {
        Map<String, Object> values = new HashMap<>(own);
        values.put("env", Map.of("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1"));
        values.put("config", Map.of("offsets.topic.num.partitions", 5));
        return values;
    }

    static Map<String, Object> values(String yaml) {
        return values(Serialization.unmarshal(yaml, new TypeReference<Map<String, Object>>() {}));
    }

    /** The value {@code metrics.image}: the chart's default, unless the test cluster cannot pull that image. */
    static Map<String, String> metricsImage() {
        return Optional.ofNullable(System.getenv("E2E_JMX_EXPORTER_IMAGE"))
                .map(name -> Image.of(name).parts())
                .map(ReadyChart::image)
                .orElseGet(Map::of);
    }

    /** The DNS names that README.md requires in a certificate for combined mode. A wrong list there must fail the test. */
    static List<String> certificateNames(String namespace) throws IOException {
        String readme = Files.readString(FOLDER.resolve("README.md"));
        String[] parts = readme.split("these DNS names:", -1);
        assertThat(parts).as("README.md, split before its list of DNS names").hasSize(2);
        String list = parts[1].substring(0, parts[1].indexOf("`. ") + 1);
        return CODE.matcher(list)
                .results()
                .map(name -> name.group(1).replaceFirst("\\.kafka(?=\\.svc|$)", "." + namespace))
                .filter(name -> !name.contains("-controller-"))
                .toList();
    }

    private static Map<String, String> image(ImageReference image) {
        return Map.of(
                "registry", image.registry(),
                "repository", image.repository(),
                "tag", image.tag(),
                "digest", image.digest());
    }
}
