package io.github.kafkak8s.takeover.policy;

import io.github.kafkak8s.takeover.input.Field;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the values that Kubernetes would reject or drop. In a NetworkPolicy, a misplaced restriction reads like no restriction. */
final class PolicySchema {
    private static final String SELECTOR =
            "(matchLabels [^ ]+ =.*|matchExpressions - ((key|values -) =.*|operator =(In|NotIn|Exists|DoesNotExist)))";
    private static final String PORT = "(port =.*|endPort =[0-9]+|protocol =(TCP|UDP|SCTP))";
    private static final String PEER = "(ipBlock (cidr|except -) =.*|(pod|namespace)Selector " + SELECTOR + ")";

    /** Matches the keys that lead to a value, with a dash for each item of a list, and then the value. */
    private static final Pattern VALUE = Pattern.compile(
            "spec (podSelector " + SELECTOR + "|policyTypes - =(Ingress|Egress)|(ingress|egress) - ports - " + PORT
                    + "|(ingress - from|egress - to) - " + PEER + ")",
            Pattern.DOTALL);

    private PolicySchema() {}

    static List<Field> invalidValues(Field policy) {
        return invalidValues("spec", policy.at("spec")).toList();
    }

    private static Stream<Field> invalidValues(String keys, Field field) {
        if (!field.text().isEmpty()) {
            return VALUE.matcher(keys + " =" + field.text()).matches() ? Stream.empty() : Stream.of(field);
        }
        return Stream.concat(
                field.entries().entrySet().stream()
                        .flatMap(entry -> invalidValues(keys + " " + entry.getKey(), entry.getValue())),
                field.items().stream().flatMap(item -> invalidValues(keys + " -", item)));
    }
}
