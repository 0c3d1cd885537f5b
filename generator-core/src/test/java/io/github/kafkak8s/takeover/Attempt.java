package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.kafkak8s.takeover.input.ImportException;
import java.util.Optional;
import java.util.Set;

/** One call of the goal, with its parameters. */
public record Attempt(
        String objects,
        String meta,
        Set<String> accepted,
        Optional<String> instance,
        Optional<String> namespace,
        boolean mirrors) {
    /** With a file of the test data. */
    static Attempt of(String file) {
        return new Attempt(Source.objects(file), "", Set.of(), Optional.empty(), Optional.empty(), false);
    }

    /** With one of the small cases, whose three pods have the ids 0 to 2. */
    public static Attempt ofCase(String name) {
        return of("cases/" + name).ids("kafka", 0, 1, 2);
    }

    Attempt text(String text) {
        return new Attempt(text, meta, accepted, instance, namespace, mirrors);
    }

    Attempt replace(String before, String after) {
        assertThat(objects).contains(before);
        return text(objects.replace(before, after));
    }

    Attempt plus(String more) {
        return text(objects + "---\n" + more);
    }

    Attempt meta(String text) {
        return new Attempt(objects, text, accepted, instance, namespace, mirrors);
    }

    /** With the disks of one more StatefulSet. */
    Attempt ids(String set, int... ids) {
        return meta(meta + Source.files(set, "node.id", ids));
    }

    /** With the line of {@code meta.txt} that states Kafka's version. */
    Attempt version(String version) {
        return meta(meta + "kafka.version=" + version + "\n");
    }

    Attempt accept(String... names) {
        return new Attempt(objects, meta, Set.of(names), instance, namespace, mirrors);
    }

    Attempt instance(String name) {
        return new Attempt(objects, meta, accepted, Optional.of(name), namespace, mirrors);
    }

    Attempt namespace(String name) {
        return new Attempt(objects, meta, accepted, instance, Optional.of(name), mirrors);
    }

    Attempt mirror() {
        return new Attempt(objects, meta, accepted, instance, namespace, true);
    }

    public Import.Result run() {
        return Import.of(new Import.Request(
                objects,
                Optional.of(meta).filter(text -> !text.isEmpty()),
                instance,
                accepted,
                "com.example",
                "",
                "deploy",
                namespace,
                mirrors));
    }

    /** The names that the refusal asks the user to accept; none if the import succeeds. */
    String[] consents() {
        try {
            run();
            return new String[0];
        } catch (ImportException refusal) {
            assertThat(refusal).hasMessageContaining("accept=");
            return refusal.getMessage().replaceFirst("(?s).*accept=", "").split(",", -1);
        }
    }

    /** The description in one line, without comments. */
    String source() {
        return run().source()
                .replaceAll("\n *//.*", "")
                .replaceAll(",\n *", ", ")
                .replaceAll("\n *", "");
    }

    /** The message with which it fails. */
    String refusal() {
        ImportException refusal = catchThrowableOfType(ImportException.class, this::run);
        assertThat(refusal).as("the refusal").isNotNull();
        return refusal.getMessage();
    }
}
