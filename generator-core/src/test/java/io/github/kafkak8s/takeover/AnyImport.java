package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.takeover.input.ImportException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An import of whatever somebody has in his files. */
public final class AnyImport {
    /** The objects of some that can be described. */
    public static final List<String> INSTALLATIONS =
            Stream.of(Source.values()).map(Source::objects).toList();

    /** Of the pods of several installations. */
    public static final String NODE_FILES = Source.BITNAMI_22.nodeFiles().orElseThrow()
            + Source.BITNAMI_31.nodeFiles().orElseThrow()
            + Source.CP_HELM_CHARTS.nodeFiles().orElseThrow()
            + Source.YOLEAN.nodeFiles().orElseThrow();

    /** With these, a damaged NetworkPolicy also reaches the description and the page. */
    private static final String[] ACCEPTED = Stream.concat(
                    Stream.of(ImportTest.ALL), Stream.of("policy:clients", "peers:CLIENT", "peers:PLAINTEXT"))
            .toArray(String[]::new);

    private AnyImport() {}

    /** What is described; empty if that is refused, which must have a reason. */
    public static Optional<Import.Result> of(String objects, String nodeFiles) {
        try {
            Import.Result result = Import.of(Source.request(objects, Optional.of(nodeFiles), ACCEPTED));
            assertThat(result.className()).matches("([A-Z][A-Za-z0-9]*)?Kafka");
            assertThat(result.files())
                    .hasSizeLessThan(5)
                    .allSatisfy((file, text) -> assertThat(file).matches("takeover/[a-z0-9-]+/[A-Za-z.]+"));
            return Optional.of(result);
        } catch (ImportException refused) {
            assertThat(refused.getMessage()).isNotBlank();
            return Optional.empty();
        }
    }
}
