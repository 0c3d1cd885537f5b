package io.github.kafkak8s.check.settings;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.PodSettings;
import io.github.kafkak8s.model.pod.Environment;
import io.github.kafkak8s.records.Spelling;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plugins that brokers load from a volume. Other pods that load the same classes do not start without that volume. */
public final class PluginRules {
    /** Matches the keys that name classes, in all versions of Kafka, including the keys of config providers. */
    public static final String KEYS = "^([a-z].*[.])?(class([.]name)?|metrics?[.]reporters|assignors)$";

    /** Matches the full name of a class. */
    public static final String CLASS = "^[A-Za-z_][A-Za-z0-9_]*([.][A-Za-z0-9_$]+)+$";

    /** Matches the names of classes in Kafka's own jars. */
    public static final String OF_KAFKA = "^(org[.]apache[.])?kafka[.]";

    /** Matches the repository of Apache's image, which contains only Kafka's own jars. */
    public static final String IMAGE = "(^|/)apache/kafka$";

    /** The variable that lists the jars that Kafka's scripts load in addition to Kafka's own jars. */
    public static final String VARIABLE = "CLASSPATH";

    private static final Pattern IS_KEY = Pattern.compile(KEYS);
    private static final Pattern IS_CLASS = Pattern.compile(CLASS);
    private static final Pattern IS_OF_KAFKA = Pattern.compile(OF_KAFKA);
    private static final Pattern IS_IMAGE = Pattern.compile(IMAGE);

    private PluginRules() {}

    public static void check(Layout layout, Problems problems) {
        if (hasPlugins(layout.brokers())) {
            for (PodSet podSet : withoutPlugins(layout)) {
                SortedMap<String, String> settings = EffectiveConfig.settings(podSet);
                settings.keySet().stream()
                        .filter(key -> !hasClassPath(settings, key))
                        .forEach(key ->
                                plugin(key, settings.get(key)).ifPresent(name -> missing(problems, podSet, key, name)));
            }
        }
    }

    /** Dedicated controllers and pools without jars of their own. */
    public static List<PodSet> withoutPlugins(Layout layout) {
        return Stream.concat(
                        layout.controllers().stream(),
                        layout.allBrokers().stream().skip(1))
                .filter(podSet -> !hasPlugins(podSet))
                .toList();
    }

    /** Whether the pods load jars that are not in their image. */
    private static boolean hasPlugins(PodSet podSet) {
        Environment environment = podSet.group().pods().environment();
        return !environment.variables().getOrDefault(VARIABLE, "").isBlank() || hasOtherPlugins(podSet);
    }

    /** Whether a mount, or a variable that refers to a Secret or ConfigMap, gives pods further jars. Literal variables are chart values. */
    public static boolean hasOtherPlugins(PodSet podSet) {
        String libraries = podSet.scripts().folder().replaceFirst("/[^/]*$", "/libs");
        return podSet.group().pods().environment().references().stream()
                        .anyMatch(reference -> reference.name().equals(VARIABLE))
                || podSet.group().pods().additions().mounts().stream()
                        .anyMatch(mount -> mount.path().startsWith(libraries));
    }

    /** Whether a class has its own class path setting, as remote storage plugins can. No variable names such jars. */
    private static boolean hasClassPath(SortedMap<String, String> settings, String key) {
        return key.endsWith(".class.name") && settings.containsKey(key.replace(".class.name", ".class.path"));
    }

    /** The first class in a value that is not in Kafka's image; empty if the key does not name classes. */
    static Optional<String> plugin(String key, String value) {
        return IS_KEY.matcher(key).find() && !BrokerKeys.isOfListener(key)
                ? Stream.of(value.split(",", -1))
                        .map(String::strip)
                        .filter(name -> IS_CLASS.matcher(name).find()
                                && !IS_OF_KAFKA.matcher(name).find())
                        .findFirst()
                : Optional.empty();
    }

    private static void missing(Problems problems, PodSet podSet, String key, String name) {
        PodSet brokers = podSet.layout().brokers();
        boolean isOfAll = EffectiveConfig.ofGroup(brokers).settings().containsKey(key);
        Problems here = problems.at((isOfAll ? brokers : podSet).settingPath(key));
        String message = "\"" + name + "\" is a plugin that " + name(podSet)
                + " also load. They do not have its jar, so they would not start. Add this to "
                + (podSet.kind() == PodSet.Kind.CONTROLLER ? "KRaft.dedicated(…)" : podSet.path()) + ": "
                + additions(brokers) + ".";
        if (IS_IMAGE.matcher(podSet.image().parts().repository()).find()) {
            here.add(message);
        } else {
            here.adviseIf(true, message + " If the image contains the class, ignore this warning.");
        }
    }

    /** The name of the pods in messages. */
    public static String name(PodSet podSet) {
        return podSet.pool().map(pool -> "the brokers of the pool " + pool).orElse("controllers");
    }

    /** The Java calls that give other pods the plugins of these brokers. */
    private static String additions(PodSet brokers) {
        PodSettings pods = brokers.group().pods();
        String mounts = pods.additions().mounts().stream()
                .map(mount -> ".mount(\"" + mount.volume() + "\", \"" + mount.path() + "\")")
                .collect(Collectors.joining());
        String variable = pods.environment().variables().getOrDefault(VARIABLE, "");
        return (mounts.isEmpty() ? "" : ".volume(…)" + mounts)
                + (variable.isBlank() ? "" : ".env(\"" + VARIABLE + "\", " + Spelling.literal(variable) + ")");
    }
}
