package io.github.kafkak8s.takeover.comparison;

import io.github.kafkak8s.check.settings.AuthorizerRules;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.config.ControllerConfig;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.running.SettingKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares each effective setting of some old servers with the rendered {@code server.properties} of their successors. */
final class SettingComparison {
    private final OldSettings old;
    private final PodSet podSet;
    private final boolean isMove;
    private final EffectiveSettings before;
    private final EffectiveSettings after;
    private final Acls acls;
    private final BrokerKeys known;

    SettingComparison(OldSettings old, Rendering rendering, PodSet podSet, boolean isMove) {
        KafkaVersion version = podSet.cluster().version();
        this.old = old;
        this.podSet = podSet;
        this.isMove = isMove;
        this.before = old.effective(version);
        this.after = new EffectiveSettings(rendering.settings(podSet), KafkaDefaults.of(version));
        this.known = BrokerKeys.of(version);
        this.acls = new Acls(before, after);
    }

    Field oldObject() {
        return old.object();
    }

    PodSet podSet() {
        return podSet;
    }

    /** The settings that the description must add, so that the new brokers run like the old brokers. */
    Map<String, String> missing(ImportProblems findings) {
        Map<String, String> missing = new TreeMap<>();
        for (String key : statedKeys()) {
            String value = before.get(key);
            if (SettingKind.of(key, isMove) != SettingKind.CARRIED
                    || !differs(key)
                    || findings.has("setting:" + key)
                    || acls.equivalence(key).isPresent()) {
                continue;
            }
            if (key.equals(Acls.AUTHORIZER)) {
                if (Acls.BUILT_IN.contains(value)) {
                    missing.put(key, AuthorizerRules.suitable(podSet.layout()));
                }
            } else if (!SettingKeys.namesForeignClass(value)) {
                missing.put(key, value);
            }
        }
        return missing;
    }

    /** Gives each stated setting its verdict, and asks for consent to each harmful difference. */
    void judge(ImportProblems findings) {
        for (String key : statedKeys()) {
            Field field = old.field(key);
            SettingKind kind = SettingKind.of(key, isMove);
            if (findings.isAbout(field)) {
                continue;
            }
            if (kind == SettingKind.DERIVED) {
                field.otherwise(kind.outcome(), kind.reason());
            } else if (kind == SettingKind.UNKNOWN) {
                field.otherwise(
                        kind.outcome(),
                        kind.reason()
                                + known.nearest(key)
                                        .map(near -> ". Did you mean " + near + "?")
                                        .orElse(""));
            } else if (isIgnoredByControllers(key)) {
                field.otherwise(Outcome.OURS, "controllers do not use this setting");
            } else if (before.isOverridden(key)) {
                field.became(Outcome.OURS, "it had no effect, because a setting in a smaller unit overrides it");
            } else if (!differs(key)) {
                field.confirm(after.states(key) || after.isOverridden(key) ? "" : "same as Kafka's default");
            } else if (acls.renamesUsers(key)) {
                leave(key, field, findings);
            } else if (key.equals(Acls.SUPER_USERS) && acls.keepsOnlyNamesOfSuperUsers()) {
                field.differs(
                        Outcome.LEFT,
                        "the list keeps these names, but clients can get other user names, and then are no super users");
            } else if (kind != SettingKind.CARRIED) {
                field.differs(kind.outcome(), kind.reason());
            } else {
                acls.equivalence(key)
                        .ifPresentOrElse(
                                reason -> field.differs(Outcome.OURS, reason), () -> leave(key, field, findings));
            }
        }
    }

    private void leave(String key, Field field, ImportProblems findings) {
        String servers = podSet.kind().component() + "s";
        String difference = key + " is " + before.shown(key) + " on the old " + servers + ", and " + after.shown(key)
                + " on the new " + servers;
        // The sentences after a rule's first one tell authors of descriptions what to write.
        String cause = field.outcome().equals(Optional.of(Outcome.LEFT)) && !field.isDifferent()
                ? " (" + field.reason().replaceFirst("(?s)[.]( .*)?$", "") + ")"
                : "";
        boolean isRemoved = SettingKeys.isKnown(key)
                && !BrokerKeys.isPrefixed(key)
                && known.find(key).isEmpty();
        Optional<Harm> harm = Harm.of(key).filter(one -> !isRemoved && (!isController() || one.concernsControllers()));
        if (harm.isEmpty()) {
            field.differs(Outcome.LEFT, difference + cause);
            return;
        }
        String remedy = harm.get().isOfSecret()
                ? " Store the value in a Kubernetes Secret, and set the key in the description with a config provider."
                : cause.isEmpty()
                        ? " Give all old pods the same value, and export the objects again."
                        : " Check that the new value suits your clients, or set another value in the description.";
        findings.add(
                "setting:" + key,
                field,
                difference
                        + acls.consequence(key)
                                .map(text -> ". " + text)
                                .orElse(cause + ". " + harm.get().consequence() + remedy));
    }

    /** All differences, also between the defaults of two versions. A new cluster's own addresses and folders are left out. */
    List<Changes.Setting> changes() {
        List<String> perPod = ServerProperties.perPodKeys(podSet);
        Set<String> keys = statedKeys();
        keys.addAll(KafkaDefaults.changedKeys());
        keys.addAll(perPod);
        keys.removeAll(List.of("node.id", "broker.id"));
        return keys.stream()
                .filter(key -> SettingKeys.isKnown(key) || SettingKeys.isForeign(key))
                .filter(key ->
                        !isIgnoredByControllers(key) && !(isMove && SettingKind.of(key, true) == SettingKind.DERIVED))
                .filter(key -> perPod.contains(key) || differs(key))
                .map(key -> new Changes.Setting(
                        old.object().name(),
                        key,
                        cell(before, key),
                        perPod.contains(key) ? "computed when the pod starts" : cell(after, key)))
                .toList();
    }

    private static String cell(EffectiveSettings settings, String key) {
        boolean isDefault = !settings.states(key)
                && !settings.get(key).isEmpty()
                && settings.get(key).equals(settings.defaults().get(key));
        return settings.shown(key) + (isDefault ? " (default)" : "");
    }

    /** If an old key is overridden, only the key that overrides it counts as different. */
    private boolean differs(String key) {
        return !before.isOverridden(key) && !before.get(key).equals(after.get(key));
    }

    private Set<String> statedKeys() {
        return Stream.of(before, after)
                .flatMap(side -> side.stated().keySet().stream().filter(side::states))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean isController() {
        return podSet.kind() == PodSet.Kind.CONTROLLER;
    }

    private boolean isIgnoredByControllers(String key) {
        return isController() && ControllerConfig.leftOut(podSet.cluster()).contains(key);
    }
}
