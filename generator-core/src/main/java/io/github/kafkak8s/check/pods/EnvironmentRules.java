package io.github.kafkak8s.check.pods;

import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.check.LabelRules;
import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.SecretPatterns;
import io.github.kafkak8s.check.settings.BrokerKey;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.check.settings.SecurityKeys;
import io.github.kafkak8s.check.settings.SettableKeys;
import io.github.kafkak8s.config.LoggingConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.pod.Environment;
import io.github.kafkak8s.model.pod.EnvironmentReference;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import io.github.kafkak8s.records.Spelling;
import io.github.kafkak8s.scripts.StartScripts;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks environment variables. They must not replace those of the generator, and must not contain secrets. */
public final class EnvironmentRules {
    private static final Pattern NAME = Pattern.compile(Grammar.VARIABLE);
    private static final Pattern KEY = Pattern.compile(Grammar.DATA_KEY);
    private static final Set<String> FIELDS = Set.of(
            "metadata.name",
            "metadata.namespace",
            "metadata.uid",
            "spec.nodeName",
            "spec.serviceAccountName",
            "status.hostIP",
            "status.hostIPs",
            "status.podIP",
            "status.podIPs");
    /** Matches the fields of a pod that a variable can have. */
    public static final String FIELD_PATH =
            String.join("|", new TreeSet<>(FIELDS)).replace(".", "[.]") + "|metadata[.](labels|annotations)\\['("
                    + Grammar.SUBDOMAIN + "/)?" + Grammar.LABEL_NAME + "'\\]";

    private static final Pattern FIELD_OF_KEY = Pattern.compile("metadata\\.(labels|annotations)\\['([^']+)']");

    /** An option that starts an agent, most of which open a port. */
    public static final Pattern AGENT =
            Pattern.compile("-(javaagent|agentlib|agentpath):|-Dcom[.]sun[.]management[.]jmxremote[.]port=");

    /** An option that sets the heap: in a variable it would come after the one of start.sh, and win. */
    public static final Pattern HEAP = Pattern.compile("-Xm[sx][0-9]|-XX:(Initial|Max|Min)(HeapSize|RAM)");

    /** An option that chooses a garbage collector: Kafka's scripts choose one, too, and a JVM starts with one only. */
    public static final Pattern COLLECTOR = Pattern.compile("-XX:[+]Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC");

    /** MAX_ARG_STRLEN, with the character that ends it. */
    private static final int LONGEST = 131_072;

    /** Of a container, in bytes: Kubernetes stores no object of more than 1.5 MiB, and pods may have several containers. */
    private static final int MOST = 500_000;

    private EnvironmentRules() {}

    public static void check(PodSet podSet, Problems problems) {
        Set<String> owned = StartScripts.ownedVariables(podSet);
        Environment environment = podSet.group().pods().environment();
        List<String> references = environment.references().stream()
                .map(EnvironmentReference::name)
                .toList();
        Stream.concat(references.stream(), environment.variables().keySet().stream())
                .distinct()
                .forEach(name -> owned(owned, problems.at(".env[" + name + "]"), name));
        environment.variables().forEach((name, value) -> {
            Problems here = problems.at(".env[" + name + "]");
            here.addIf(
                    HEAP.matcher(value).find() && !owned.contains(name),
                    "sets the heap of every JVM in the pod, regardless of the pod's memory. Use heap or heapPercent.");
            if (podSet.isKafka()) {
                kafka(podSet.layout(), here, name, value);
            }
        });
        environment(problems, environment, name -> podSet.isKafka() && isSetting(podSet.cluster(), name));
    }

    /** Checks the variables of any container. */
    static void environment(Problems problems, Environment environment) {
        environment(problems, environment, name -> false);
    }

    /** @param isRefused whether a variable is refused anyway, so that envFromSecret would not help */
    private static void environment(Problems problems, Environment environment, Predicate<String> isRefused) {
        Set<String> names = new HashSet<>(environment.variables().keySet());
        for (EnvironmentReference reference : environment.references()) {
            Problems here = problems.at(".env[" + reference.name() + "]");
            name(here, reference.name());
            here.addIf(!names.add(reference.name()), "is listed twice. Remove one.");
            source(here, reference.source());
        }
        environment.variables().forEach((name, value) -> {
            Problems here = problems.at(".env[" + name + "]");
            name(here, name);
            LabelRules.text(here, value);
            here.addIf(
                    value.indexOf(0) >= 0,
                    "the value contains a NUL character, where Linux would cut it off. Remove the character.");
            int bytes = (name + "=" + value).getBytes(StandardCharsets.UTF_8).length;
            here.addIf(
                    bytes >= LONGEST,
                    "has " + bytes + " bytes including its name, but Linux allows at most " + (LONGEST - 1)
                            + " per environment variable. Mount the value as a file from a ConfigMap.");
            here.addIf(
                    SecretPatterns.isVariable(name, value) && !isRefused.test(name),
                    "looks like a secret, and would end up in Git. Store it in a Kubernetes Secret, and use"
                            + " envFromSecret.");
        });
        int all = environment.variables().entrySet().stream()
                .mapToInt(variable -> variable.toString().getBytes(StandardCharsets.UTF_8).length)
                .sum();
        problems.addIf(
                all > MOST,
                ".env",
                "has " + all + " bytes, and Kubernetes limits a whole object to 1.5 MiB. Use at most " + MOST
                        + " bytes, and mount the rest as files from a ConfigMap.");
        NameRules.secrets(problems.at(".envFromSecret"), environment.secrets());
    }

    private static void name(Problems problems, String name) {
        problems.addIf(
                !NAME.matcher(name).matches(),
                "is not a valid environment variable name. Use letters, digits and \"_\", and do not start"
                        + " with a digit, e.g. \"TZ\".");
    }

    /** What would replace a variable of the generator, or break what runs in the main container. */
    private static void owned(Set<String> owned, Problems problems, String name) {
        if (name.equals(LoggingConfig.VARIABLE) && owned.contains(name)) {
            problems.add(JvmRules.LOGGING);
        } else if (owned.contains(name)) {
            problems.add("is set by the generator, in the container or in start.sh. Remove it.");
        } else if (name.equals("JMX_PORT")) {
            problems.add("would break every kafka-*.sh tool that you run with kubectl exec, because each tool would"
                    + " try to open the same port. Use metrics(…).");
        }
    }

    /** What other ways to run Kafka's image read, or what the tools in a pod would read, too. */
    private static void kafka(Layout layout, Problems problems, String name, String value) {
        if (isSetting(layout.cluster(), name)) {
            problems.add("has no effect, because the pods do not run the image's entrypoint, which reads it. "
                    + instead(layout, name, value));
        } else if (name.startsWith("KAFKA_CFG_")) {
            problems.adviseIf(
                    true,
                    "has no effect, because the pods do not run Bitnami's entrypoint, which reads it. "
                            + instead(layout, name, value));
        }
        problems.addIf(
                AGENT.matcher(value).find(),
                "starts an agent in every JVM in the pod, which makes the probes fail. Use jvmOption.");
        problems.addIf(
                COLLECTOR.matcher(value).find(),
                "selects a garbage collector for every JVM in the pod."
                        + " The probes already use a different collector, so they would fail. Use garbageCollector.");
    }

    private static boolean isSetting(KafkaCluster cluster, String name) {
        return name.startsWith("KAFKA_")
                && SettableKeys.variables(cluster.version()).stream()
                        .anyMatch(pattern ->
                                Pattern.compile(pattern).matcher(name).find());
    }

    /** What to do with a variable that stands for a broker setting. It advises only what {@code set} accepts. */
    private static String instead(Layout layout, String name, String value) {
        String key = SettableKeys.ofVariable(name);
        if (SecurityKeys.isRefused(layout, key)) {
            return "Remove it, and configure TLS and authentication with security(…) and listeners(…).";
        }
        if (!SettableKeys.isSettable(layout, key)) {
            return "Remove it. You cannot set " + key + " in this cluster.";
        }
        boolean isSecret = BrokerKeys.of(layout.cluster().version())
                .find(key)
                .map(BrokerKey::isSecret)
                .orElseGet(() -> SecretPatterns.isName(key));
        return isSecret || SecretPatterns.isIn(value)
                ? "Store the value in a Kubernetes Secret, and refer to it with a config provider in the broker setting "
                        + key + "."
                : "Use Brokers.of(…).config(c -> c.set(" + Spelling.literal(key) + ", " + Spelling.literal(value)
                        + ")) instead.";
    }

    private static void source(Problems problems, EnvironmentSource source) {
        if (source instanceof EnvironmentSource.Field field) {
            Matcher ofKey = FIELD_OF_KEY.matcher(field.path());
            if (ofKey.matches()) {
                LabelRules.key(problems, ofKey.group(2));
            } else {
                problems.addIf(
                        !FIELDS.contains(field.path()),
                        "\"" + field.path()
                                + "\" is not a pod field that Kubernetes can expose as an environment variable. Use e.g."
                                + " \"metadata.namespace\" or \"metadata.labels['example.com/tier']\".");
            }
        } else if (source instanceof EnvironmentSource.ConfigMapKey of) {
            key(problems, "ConfigMap", of.configMap(), of.key());
        } else if (source instanceof EnvironmentSource.SecretKey of) {
            key(problems, "Secret", of.secret(), of.key());
        }
    }

    private static void key(Problems problems, String kind, String name, String key) {
        NameRules.object(problems, kind, name);
        problems.addIf(
                !KEY.matcher(key).matches(),
                "\"" + key + "\" is not a valid " + kind + " key. Use letters, digits, \"-\", \"_\" and \".\".");
    }
}
