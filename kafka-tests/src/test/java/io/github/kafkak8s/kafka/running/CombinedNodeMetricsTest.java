package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.config.monitoring.Alerts;
import io.github.kafkak8s.config.monitoring.Dashboard;
import io.github.kafkak8s.containers.ConfigFiles;
import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.products.JmxExporter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The broker metrics in alerts and panels are correct when a controller runs in the same process. */
@Tag("thorough")
class CombinedNodeMetricsTest {
    /** Overloaded request handlers are idle for less than this share of the time. */
    private static final double BUSY = 0.2;

    private static final Pattern METRIC = Pattern.compile("[a-z_0-9]+(?=\\{)");
    private static final String IDLE = "kafka_server_kafkarequesthandlerpool_";
    private static final String OWN_METER = IDLE + "brokerrequesthandleravgidlepercent";

    @TempDir
    private Path folder;

    @Test
    void metricsAreThoseOfTheBroker() throws Exception {
        KafkaCluster description = KafkaCluster.named("shop")
                .version(KafkaVersion.of(KafkaJars.version()))
                .brokers(Brokers.of(1).config(c -> c.set("client.quota.callback.class", SlowQuotas.class.getName())))
                .metrics(Metrics.javaAgent())
                .monitoring(m -> m.alerts().dashboard());
        Layout layout = Layout.of(description);
        try (LocalCluster cluster =
                LocalCluster.start(description, Files.createDirectories(folder.resolve("claims")))) {

            List<String> series =
                    JmxExporter.collect(ConfigFiles.of(layout.brokers()).get("jmx-exporter.yaml"));
            boolean hasOwnMeter = description.version().isAtLeast(4, 2);
            assertThat(used(Alerts.of(layout) + Dashboard.of(layout).toString()))
                    .filteredOn(name -> hasOwnMeter || !name.equals(OWN_METER))
                    .isSubsetOf(names(series));
            assertThat(series)
                    .anyMatch(line -> line.startsWith("kafka_server_socketserver_io_wait_ratio{listener=\"CLIENT\""))
                    .anyMatch(line ->
                            line.startsWith("kafka_server_socketserver_io_wait_ratio{listener=\"REPLICATION\""));

            String alert = Alerts.of(layout).stream()
                    .filter(one -> one.name().equals("KafkaRequestHandlersBusy"))
                    .findFirst()
                    .orElseThrow()
                    .expression();
            // The alert takes the first of its meters that Kafka has.
            String meter = METRIC.matcher(alert)
                    .results()
                    .map(MatchResult::group)
                    .filter(idleNanos()::containsKey)
                    .findFirst()
                    .orElseThrow();
            double controller = meter.equals(OWN_METER) ? 0 : 1;
            Map<String, Double> idle =
                    whileBusy(cluster.brokers().get(0).address(), shares -> shares.get(meter) - controller < BUSY);
            assertThat(idle.get(meter) - controller).as("%s of %s", meter, idle).isLessThan(BUSY);
            assertThat(idle.get(IDLE + "requesthandleravgidlepercent"))
                    .as("includes the controller")
                    .isGreaterThan(0.4);
        }
    }

    private static Set<String> used(String expressions) {
        return METRIC.matcher(expressions).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    private static Set<String> names(List<String> series) {
        return series.stream().map(line -> line.split("[{ ]", 2)[0]).collect(Collectors.toSet());
    }

    /** The share of time that request handlers are idle, by metric name, while clients overload the broker. */
    private static Map<String, Double> whileBusy(String address, Predicate<Map<String, Double>> isBusy)
            throws JMException, InterruptedException {
        ExecutorService clients = Executors.newCachedThreadPool();
        try {
            for (int i = 0; i < 6; i++) {
                clients.execute(() -> ask(address));
            }
            // The clients need some time to connect.
            long end = Patience.EXPECTED.deadline();
            Map<String, Double> idle = idleShares();
            while (!isBusy.test(idle) && System.nanoTime() < end) {
                idle = idleShares();
            }
            return idle;
        } finally {
            clients.shutdownNow();
        }
    }

    private static Map<String, Double> idleShares() throws JMException, InterruptedException {
        long start = System.nanoTime();
        Map<String, Long> before = idleNanos();
        TimeUnit.SECONDS.sleep(5);
        Map<String, Long> after = idleNanos();
        double nanos = System.nanoTime() - start;
        Map<String, Double> idle = new TreeMap<>();
        after.forEach((name, count) -> idle.put(name, (count - before.get(name)) / nanos));
        return idle;
    }

    private static void ask(String address) {
        Admin admin = Admin.create(Map.of("bootstrap.servers", address, "client.id", SlowQuotas.CLIENT));
        try {
            while (true) {
                admin.listTopics().names().get();
            }
        } catch (InterruptedException | ExecutionException e) {
            // The measurement is over.
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    /** The idle time of each pool, from Kafka's meters. The exporter reads the meters' rate, which takes minutes to catch up. */
    private static Map<String, Long> idleNanos() throws JMException {
        MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
        Map<String, Long> counts = new TreeMap<>();
        for (ObjectName bean : beans.queryNames(new ObjectName("kafka.server:type=KafkaRequestHandlerPool,*"), null)) {
            counts.put(IDLE + bean.getKeyProperty("name").toLowerCase(Locale.ROOT), (Long)
                    beans.getAttribute(bean, "Count"));
        }
        return counts;
    }
}
