package io.github.kafkak8s.model.companion;

import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Telegraf runs in each broker pod, and sends the broker's metrics to a database every 30 seconds. Use it if you do not run Prometheus.
 * {@code docs/reference/metrics.md} lists the metrics.
 *
 * @param settings image and resources
 * @param outputs the {@code [[outputs.…]]} sections of Telegraf's configuration
 * @param secret a Secret whose keys become environment variables
 * @see <a href="https://docs.influxdata.com/telegraf/v1/">Telegraf</a>
 */
public record Telegraf(CompanionSettings settings, String outputs, Optional<String> secret)
        implements Companion<Telegraf> {
    private static final String FILE = "telegraf.conf";
    private static final int OPENTSDB = 4242;
    private static final Pattern HOST = Pattern.compile("host = \"tcp://[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?\"");

    /**
     * Sends the metrics to any database for which Telegraf has an output plugin.
     *
     * @param outputs one or more {@code [[outputs.…]]} sections in TOML. Write passwords and tokens as {@code ${NAME}}, and supply them
     *     with {@link #envFromSecret}.
     * @see <a href="https://docs.influxdata.com/telegraf/v1/output-plugins/">Telegraf: Output plugins</a>
     */
    public static Telegraf to(String outputs) {
        return new Telegraf(
                CompanionSettings.of(
                        Image.of("docker.io/library/telegraf:1.39.3-alpine"),
                        Resources.of(Cpu.millis(50), Size.mebibytes(128))),
                outputs,
                Optional.empty());
    }

    /** Sends the metrics to OpenTSDB or KairosDB, using the telnet protocol on port 4242. */
    public static Telegraf toOpenTsdb(String host) {
        return to("""
                [[outputs.opentsdb]]
                  host = "tcp://%s"
                  port = %s
                """.formatted(host, OPENTSDB));
    }

    @Override
    public Telegraf settings(CompanionSettings settings) {
        return Copy.with(this, Telegraf::settings, settings);
    }

    /**
     * Exposes each key of an existing Secret as an environment variable. Telegraf's outputs can refer to these variables as
     * {@code ${NAME}}.
     */
    public Telegraf envFromSecret(String secret) {
        return Copy.withPresent(this, Telegraf::secret, secret);
    }

    @Override
    public String name() {
        return "telegraf";
    }

    @Override
    public boolean isSidecar() {
        return true;
    }

    @Override
    public ExtraContainer container(ExtraContainer container, ClusterAccess cluster) {
        ExtraContainer telegraf =
                container.command(Companion.restarting("telegraf")).args("--config", ClusterAccess.FILES + FILE);
        return secret.map(telegraf::envFromSecret).orElse(telegraf);
    }

    @Override
    public SortedMap<String, String> files(ClusterAccess cluster) {
        return new TreeMap<>(Map.of(
                FILE,
                """
                [agent]
                  interval = "30s"
                  omit_hostname = false
                [global_tags]
                  cluster = "%s"
                  namespace = "%s"
                [[inputs.prometheus]]
                  urls = ["http://localhost:%s/metrics"]
                """.formatted(
                                        cluster.clusterName(),
                                        cluster.namespace(),
                                        cluster.metricsPort().orElse(0)) + outputs.strip() + "\n"));
    }

    @Override
    public List<String> problems(ClusterAccess cluster) {
        List<String> problems = new ArrayList<>();
        if (cluster.metricsPort().isEmpty()) {
            problems.add("has no metrics to send. Add metrics(Metrics.javaAgent()).");
        }
        if (!outputs.contains("[[outputs.")) {
            problems.add(
                    "has no [[outputs.…]] section, so Telegraf would not start. Use e.g. Telegraf.toOpenTsdb(\"tsdb.example.com\").");
        }
        if (outputs.contains("host = \"tcp://") && !HOST.matcher(outputs).find()) {
            problems.add(
                    "has an invalid OpenTSDB host. Use a host name without scheme or port, e.g. \"tsdb.example.com\".");
        }
        if (outputs.contains("${") && secret.isEmpty()) {
            problems.add("refers to an environment variable that is not set. Add envFromSecret.");
        }
        return problems;
    }
}
