package io.github.kafkak8s.model.pod;

import io.github.kafkak8s.records.Copy;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

/**
 * The environment variables of a container.
 *
 * @param variables values by name
 * @param references variables whose values come from a pod field, a ConfigMap or a Secret
 * @param secrets names of Secrets whose keys become variables, in this order
 */
public record Environment(
        SortedMap<String, String> variables, List<EnvironmentReference> references, List<String> secrets) {
    public Environment {
        variables = Copy.of(variables);
        references = List.copyOf(references);
        secrets = List.copyOf(secrets);
    }

    /** No variables. */
    public static Environment empty() {
        return new Environment(Collections.emptySortedMap(), List.of(), List.of());
    }

    /** Adds a variable. */
    public Environment with(String name, String value) {
        return variables(Copy.plus("env", variables, name, value));
    }

    /** Adds a variable whose value comes from a pod field, a ConfigMap or a Secret. */
    public Environment with(String name, EnvironmentSource source) {
        return Copy.with(this, Environment::references, Copy.plus(references, new EnvironmentReference(name, source)));
    }

    /** Exposes each key of a Secret as a variable. */
    public Environment withSecret(String secret) {
        return secrets(Copy.plus(secrets, Objects.requireNonNull(secret, "envFromSecret is null")));
    }

    /** Replaces the variables that have literal values. */
    public Environment variables(SortedMap<String, String> variables) {
        return Copy.with(this, Environment::variables, variables);
    }

    /** Replaces the Secrets. */
    public Environment secrets(List<String> secrets) {
        return Copy.with(this, Environment::secrets, secrets);
    }
}
