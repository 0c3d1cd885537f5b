package io.github.kafkak8s.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.decorate.DecoratedClusterDefinition;
import io.github.kafkak8s.decorate.Decorations;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Topic;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Build code gets the files, refusals and advice of the Maven plugin. */
class KafkaProjectTest {
    private static final KafkaCluster SHOP =
            KafkaCluster.named("shop").namespace(Namespace.created("kafka")).coordination(KRaft.dedicated(3));

    @TempDir
    Path folder;

    private final List<String> log = new CopyOnWriteArrayList<>();

    private record Environment(String environment, Supplier<KafkaCluster> cluster) implements KafkaClusterDefinition {
        @Override
        public KafkaCluster define() {
            return cluster.get().namespace(environment);
        }
    }

    private KafkaProject project(KafkaClusterDefinition... definitions) {
        return KafkaProject.of("com.example:shop", folder.resolve("deploy"), definitions)
                .buildDirectory(folder.resolve("build"))
                .option("chart", "false")
                .log(log::add);
    }

    private KafkaProject project(KafkaCluster cluster) {
        return project(() -> cluster);
    }

    private String said() {
        String text = String.join("\n", log).replace(folder + File.separator, "");
        log.clear();
        return text;
    }

    @Test
    void generateSaysWhatItMadeAndWhatComesNext() {
        project(SHOP.version(KafkaVersion.V4_3_1)).generate();

        assertThat(said())
                .containsPattern("Warning: shop .*: brokers.storage: has room for 7 days")
                .endsWith("""
                Kafka 4.3.1 in 6 pods, with 4500m CPU, 9Gi of memory and 60Gi of disks.
                  Clients  shop-bootstrap.kafka.svc:9092 (listener client)
                  Read     deploy/shop/manifests/README.md
                  Apply    kubectl apply --server-side -k deploy/shop/manifests""");
    }

    @Test
    void generateDoesNotAdviseToApplyBeforeOtherSteps() {
        project(SHOP).generate();
        project(SHOP.brokers(b -> b.serviceName("other"))).generate();

        assertThat(said()).endsWith("Apply    not yet: this change needs the steps in the warnings above.");
    }

    @Test
    void generateDoesNotAdviseToApplyAHarmfulChangeInTheBuildFolder() {
        project(SHOP.brokers(b -> b.count(4))).buildDirectory(folder).generate();
        project(SHOP).buildDirectory(folder).generate();

        assertThat(said()).endsWith("Apply    only to a new cluster: see the harmful changes above.");
    }

    @Test
    void theInventoryNamesTheClassAroundALambda() {
        project(SHOP).generate();

        assertThat(folder.resolve("deploy/shop/manifests/inventory.sha256"))
                .content()
                .contains(".KafkaProjectTest in com.example:shop.");
    }

    @Test
    void checkFailsUntilTheFolderIsUpToDate() {
        assertThatThrownBy(project(SHOP)::check)
                .isInstanceOf(KafkaProjectException.class)
                .hasMessageEndingWith("Run gradle generateKafka and commit the result.");
        project(SHOP).generate();
        project(SHOP).check();
        assertThat(project(SHOP.brokers(b -> b.count(4))).run("check")).isEqualTo(1);
        assertThat(said()).contains("+  replicas: 4", "Error: the generated files are out of date");
    }

    @Test
    void aRefusalComesBeforeAnyChartAndNamesAPageThatExists() {
        project(SHOP.brokers(b -> b.count(4))).generate();
        DecoratedClusterDefinition fewer = new DecoratedClusterDefinition() {
            @Override
            public KafkaCluster define() {
                return SHOP;
            }

            @Override
            public Decorations decorations(KafkaCluster cluster) {
                assertThat(cluster.name())
                        .as("only the discovery of a chart tries other names")
                        .isEqualTo("shop");
                return Decorations.none();
            }
        };
        Path page = folder.resolve("build/kafka-k8s-docs/scaling.md");

        assertThatThrownBy(project(fewer).option("chart", "true").generateCommand("make kafka")::generate)
                .hasMessageContaining("see " + page)
                .hasMessageContaining("make kafka -Dkafka-k8s.acceptedChanges=fewer-brokers:shop-broker:3");
        assertThat(page).hasSameTextualContentAs(Samples.root().resolve("docs/scaling.md"));
        assertThat(folder.resolve("deploy/shop/chart")).doesNotExist();

        project(fewer).option("acceptedChanges", "fewer-brokers:shop-broker:3").generate();
        project(fewer).check();
    }

    @Test
    void planFailsForDeletedUsers() {
        KafkaCluster secured = SHOP.security(s -> s.certificates(Certificates.generated()))
                .applications(Application.named("billing").owns("a"));
        project(secured).generate();
        KafkaProject replaced = project(
                        secured.applications(Application.named("trial").owns("a")))
                .option("planFiles", folder.resolve("plan.md").toString());

        replaced.plan();
        assertThatThrownBy(replaced.option("failOn", "one-way")::plan).hasMessageContaining("one-way. The build fails");
        assertThat(folder.resolve("plan.md")).content().contains("- applications[billing]  owns: a");
    }

    @Test
    void environmentsReportASharedMistakeOnce() {
        Supplier<KafkaCluster> misspelled =
                () -> SHOP.topics(Topic.named("invoices").partitions(1)).topic("invoics", t -> t);
        Supplier<KafkaCluster> invalid = () -> SHOP.brokers(b -> b.count(0));

        assertThatThrownBy(project(new Environment("a", misspelled), new Environment("b", misspelled))::generate)
                .hasMessageMatching(".*KafkaProjectTest failed at line [0-9]+: .*Did you mean \"invoices\"[?]");
        assertThatThrownBy(project(new Environment("a", invalid), new Environment("b", invalid))::generate)
                .hasMessageStartingWith("a/shop (Environment), b/shop (Environment): 1 problem\n");
        assertThat(folder.resolve("deploy")).doesNotExist();
    }

    @Test
    void wrongOptionsAndGoalsAreNamed() {
        assertThatThrownBy(() -> project(SHOP).option("failon", "refused"))
                .hasMessageContaining("Did you mean \"failOn\"?");
        assertThatThrownBy(project(SHOP).option("overwrite", "yes")::generate)
                .hasMessageContaining("is neither true nor false");
        assertThatThrownBy(project(SHOP).option("overwrite", "")::generate).hasMessageContaining("has no value");
        assertThat(project(SHOP).run("apply")).isEqualTo(2);
        assertThat(said()).isEqualTo("Error: the arguments [apply] are not a goal. Pass generate, check or plan.");
    }
}
