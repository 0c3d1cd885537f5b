package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.broker.BrokerConfig;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.takeover.collected.RunningSettings;
import io.github.kafkak8s.takeover.comparison.Changes;
import io.github.kafkak8s.takeover.comparison.Comparison;
import io.github.kafkak8s.takeover.comparison.Rendering;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.policy.OldAdmission;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Which fields of the input a description says as well. It is made several times: what the rules refuse is left out the next time, with
 * their reason. A setting whose effective value differs in the rendering is added the next time.
 */
public final class Choices {
    private final IdentityHashMap<Field, String> refused = new IdentityHashMap<>();
    private final Map<String, Field> byPath = new LinkedHashMap<>();
    /** By path, the stand-ins for values that have no field of their own in the input. */
    private final Map<String, Field> offered = new HashMap<>();
    /** By the path of their brokers, the settings that the comparison has asked for. */
    private final Map<String, Map<String, String>> carried = new HashMap<>();
    /** By the name of a described listener, the clients of the old listener. */
    private final Map<String, List<OldAdmission>> admissions = new HashMap<>();

    /**
     * The description that all rules accept.
     *
     * @param accepted names of findings that somebody has accepted
     * @param description makes it once, with what is not refused yet
     * @param wayOut what ends the message if rules refuse the description
     * @throws ImportException if there are other findings, or something that nobody can accept
     */
    public Described describe(
            Set<String> accepted,
            Function<ImportProblems, JavaExpression<KafkaCluster>> description,
            Comparison comparison,
            String wayOut) {
        while (true) {
            ImportProblems findings = new ImportProblems();
            byPath.clear();
            JavaExpression<KafkaCluster> cluster = description.apply(findings);
            if (findings.hasErrors()) {
                findings.refuseAllBut(accepted);
            }
            List<Problem> problems = Check.problems(cluster.value());
            if (problems.isEmpty()) {
                Rendering rendering = Rendering.of(cluster.value());
                if (!carry(comparison.missingSettings(rendering, findings))) {
                    Changes changes = comparison.judge(rendering, admissions, findings);
                    findings.refuseAllBut(accepted);
                    return new Described(cluster, changes, findings.caveats());
                }
            } else if (!leaveOut(problems)) {
                findings.refuseAllBut(accepted);
                throw new ImportException(
                        "This installation cannot be imported, because its description would be invalid:\n"
                                + problems.stream().map(Problem::toString).collect(Collectors.joining("\n")) + wayOut);
            }
        }
    }

    /** Adds settings for one group of brokers at a time, because pools inherit. Returns false once every setting has been tried. */
    private boolean carry(Map<String, Map<String, String>> missing) {
        for (Map.Entry<String, Map<String, String>> group : missing.entrySet()) {
            Map<String, String> tried = carried.computeIfAbsent(group.getKey(), path -> new TreeMap<>());
            if (!tried.keySet().containsAll(group.getValue().keySet())) {
                tried.putAll(group.getValue());
                return true;
            }
        }
        return false;
    }

    /** Adds the settings that the comparison has asked for, unless a rule has refused them. */
    public void addCarried(String path, Map<String, String> settings) {
        carried.getOrDefault(path, Map.of())
                .forEach((key, value) -> setting(standIn(path + " " + key), path, key, value)
                        .ifPresent(valid -> settings.put(key, valid)));
    }

    /** Tells the comparison which clients a listener must admit. */
    void expect(Listener listener, List<OldAdmission> old) {
        admissions.put(listener.name(), old);
    }

    /** The value of a broker setting, unless no description can have it. */
    public Optional<String> setting(Field field, String path, String key, String value) {
        return take(
                field,
                path + ".config[" + key + "]",
                value,
                text -> BrokerConfig.empty().set(key, text).settings().get(key));
    }

    /** A value that has no field of its own, unless a rule has refused it. */
    public Optional<String> offer(String path, String value) {
        return take(standIn(path), path, value, Function.identity());
    }

    private Field standIn(String path) {
        return offered.computeIfAbsent(path, Field::missing);
    }

    /** The text of a field, if it has one and no rule has refused it. */
    public Optional<String> take(Field field, String path) {
        return take(field, path, Function.identity());
    }

    /** The value of a field, if its text can be read and no rule has refused it. */
    public <T> Optional<T> take(Field field, String path, Function<String, T> read) {
        return take(field, path, field.text(), read);
    }

    /**
     * The same for a text that only follows from the field.
     *
     * @param path where the description says it, as messages of rules have it
     * @param read may throw an {@code IllegalArgumentException}, whose message is the reason
     */
    public <T> Optional<T> take(Field field, String path, String text, Function<String, T> read) {
        if (text.isBlank() || refused.containsKey(field)) {
            return Optional.empty();
        }
        if (text.startsWith(RunningSettings.HIDDEN)) {
            refuse(field, "collect.sh left out the value, because it may be secret");
            return Optional.empty();
        }
        try {
            T value = read.apply(text.strip());
            byPath.put(path, field.keep());
            return Optional.of(value);
        } catch (IllegalArgumentException e) {
            refuse(field, e.getMessage());
            return Optional.empty();
        }
    }

    /** Leaves out what a rule refuses; false if the description would have the problem without any of these fields. */
    private boolean leaveOut(List<Problem> problems) {
        boolean less = false;
        for (Problem problem : problems) {
            Optional<Map.Entry<String, Field>> said = byPath.entrySet().stream()
                    .filter(one -> problem.path().startsWith(one.getKey()))
                    .max(Comparator.comparing(one -> one.getKey().length()));
            if (said.isPresent() && !refused.containsKey(said.get().getValue())) {
                refuse(said.get().getValue(), problem.message());
                less = true;
            }
        }
        return less;
    }

    /** Why a field was left out; empty if it was not. */
    public Optional<String> reason(Field field) {
        return Optional.ofNullable(refused.get(field));
    }

    private void refuse(Field field, String reason) {
        refused.put(field, reason);
        field.became(Outcome.LEFT, reason);
    }
}
