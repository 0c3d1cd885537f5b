package io.github.kafkak8s.model.provisioning;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.companion.Monitoring;
import io.github.kafkak8s.records.Copy;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/** The options of a cluster for topics, applications, monitoring and companions. */
public interface ClusterUse {
    /** Returns the topics, applications and other options that a Job applies to the running cluster. */
    Provisioning provisioning();

    /** Returns the options for Prometheus and Grafana. */
    Monitoring monitoring();

    /** Returns the companions, which are the programs deployed with the cluster. */
    List<Companion<?>> companions();

    /**
     * Changes the options of the Job that manages topics and applications, for example
     * {@code provisioning(p -> p.verification("0 6 * * *"))}.
     */
    KafkaCluster provisioning(UnaryOperator<Provisioning> change);

    /**
     * Configures scraping, alerts and a dashboard for Prometheus and Grafana, for example
     * {@code monitoring(m -> m.podMonitor().alerts().dashboard())}. By default, all of these are off.
     */
    KafkaCluster monitoring(UnaryOperator<Monitoring> change);

    /** Replaces the list of companions. A companion is a program deployed with the cluster. */
    KafkaCluster companions(List<Companion<?>> companions);

    /**
     * Replaces the list of topics that must exist. A Job creates and updates the topics whenever you apply a change to them. {@link Provisioning}
     * has more options, such as limits for topics.
     */
    default KafkaCluster topics(Topic... topics) {
        return provisioning(to -> to.topics(topics));
    }

    /** Adds topics, and keeps those that the description already has. */
    default KafkaCluster addTopics(Topic... topics) {
        return provisioning(to -> Copy.with(to, Provisioning::topics, Copy.plusAll(to.topics(), topics)));
    }

    /** Changes one topic, for example {@code topic("orders", t -> t.partitions(24))}. The description must already have the topic. */
    default KafkaCluster topic(String name, UnaryOperator<Topic> change) {
        return provisioning(to ->
                Copy.with(to, Provisioning::topics, Copy.changing(to.topics(), "topic", Topic::name, name, change)));
    }

    /**
     * Replaces the list of applications that use the cluster. The Job that manages the topics also creates the applications' users, ACLs and
     * Secrets.
     */
    default KafkaCluster applications(Application... applications) {
        return provisioning(to -> to.applications(applications));
    }

    /** Adds applications, and keeps those that the description already has. */
    default KafkaCluster addApplications(Application... applications) {
        return provisioning(
                to -> Copy.with(to, Provisioning::applications, Copy.plusAll(to.applications(), applications)));
    }

    /**
     * Changes one application, for example {@code application("billing", a -> a.alsoConsumes("refunds"))}. The description must already have
     * the application.
     */
    default KafkaCluster application(String name, UnaryOperator<Application> change) {
        return provisioning(to -> Copy.with(
                to,
                Provisioning::applications,
                Copy.changing(to.applications(), "application", Application::name, name, change)));
    }

    /** Adds companions, and keeps those that the description already has. */
    default KafkaCluster addCompanions(Companion<?>... companions) {
        return companions(Copy.plusAll(companions(), companions));
    }

    /**
     * Replaces the list of companions, for example {@code companions(KafkaExporter.standard())}. A companion is a program that is deployed
     * with the cluster. The package {@code companion} contains the built-in companions.
     *
     * <p>Caution: changing a companion that runs in the broker pods restarts the brokers.
     */
    default KafkaCluster companions(Companion<?>... companions) {
        return companions(Arrays.asList(companions));
    }

    /** Applies the same change to every companion, for example {@code companions(c -> c.image(…))}. */
    default KafkaCluster companions(UnaryOperator<Companion<?>> change) {
        return companions(companions().stream().<Companion<?>>map(change).toList());
    }
}
