package io.github.kafkak8s.provisioner;

import static io.github.kafkak8s.admin.Answers.get;

import io.github.kafkak8s.admin.Answers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.errors.RetriableException;

/** Raises Kafka's features to the levels of a release, and never lowers them. */
final class Features {
    private static final long PAUSE_MILLIS = 2_000;

    private final Admin admin;
    private final Report report;
    private final long patience;

    Features(Admin admin, Report report, int patienceSeconds) {
        this.admin = admin;
        this.report = report;
        // All pods may have to restart first.
        this.patience = TimeUnit.SECONDS.toNanos(15L * patienceSeconds);
    }

    /**
     * Raises the features, and retries while a node is too old.
     *
     * @param file exists only if the description finalizes a version
     */
    void provision(Path file) throws InterruptedException {
        long end = System.nanoTime() + patience;
        String last = "";
        // The file is read again, so that a reverted description stops a Job that still waits.
        while (Files.exists(file)) {
            Description described = new Description("features", Description.read(file));
            try {
                raise(described.list("levels"));
                return;
            } catch (InvalidUpdateVersionException | RetriableException e) {
                // The active controller knows the levels that each node supports, and names the first node that is
                // too old.
                String reason = Answers.sentence(e);
                if (!report.waits()) {
                    throw e;
                }
                if (System.nanoTime() > end) {
                    throw new ProvisioningException(
                            "Kafka " + described.get("version") + " cannot be finalized: " + reason
                                    + ". Upgrade all brokers and controllers, and unregister removed brokers with"
                                    + " kafka-cluster.sh. If a removed controller is too old, see docs/scaling.md. Then run this Job again");
                }
                if (!reason.equals(last)) {
                    report.say("waiting: " + reason);
                    last = reason;
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        }
    }

    /** One request for all features, because some depend on others. */
    private void raise(List<String> levels) {
        Map<String, FinalizedVersionRange> found =
                get(admin.describeFeatures().featureMetadata()).finalizedFeatures();
        Map<String, FeatureUpdate> updates = new TreeMap<>();
        List<String> lines = new ArrayList<>();
        for (String level : levels) {
            String[] parts = level.split("=", 2);
            short wanted = Short.parseShort(parts[1]);
            int now = found.containsKey(parts[0]) ? found.get(parts[0]).maxVersionLevel() : 0;
            if (now < wanted) {
                updates.put(parts[0], new FeatureUpdate(wanted, FeatureUpdate.UpgradeType.UPGRADE));
                lines.add("feature " + parts[0] + ": level " + now + " -> " + wanted);
            }
        }
        if (!updates.isEmpty() && !report.isReadOnly()) {
            get(admin.updateFeatures(updates, new UpdateFeaturesOptions()).all());
        }
        lines.forEach(report::change);
    }
}
