package io.github.kafkak8s.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** A folder has one definition that writes it, and the inventory names it. */
class FolderOwnerTest extends OutputFolderCase {
    private static final SortedMap<String, String> FILES = new TreeMap<>(Map.of("a.yaml", "a\n"));
    private static final Origin ORDERS = new Origin("com.example:kafka", "com.example.OrdersKafka", "");

    @Test
    void theInventoryNamesWhoWroteTheFolder() throws IOException {
        write(Map.of("a.yaml", "a\n"));
        assertThat(output.writtenBy()).isEmpty();

        of(ORDERS).write(CLUSTER, FILES, false);

        assertThat(output.writtenBy()).contains(ORDERS);
        assertThat(folder.resolve("inventory.sha256"))
                .content()
                .contains("\n# Rendered from com.example.OrdersKafka in com.example:kafka.\n");
    }

    @Test
    void aFolderThatSomebodyElseWantsStillIsNotReplaced() {
        Origin production = new Origin("com.example:production", "com.example.Orders", "");
        of(production).write(CLUSTER, FILES, false);
        SortedMap<String, String> changed = new TreeMap<>(Map.of("a.yaml", "new\n"));

        assertThatThrownBy(() -> of(ORDERS, production::equals).write(CLUSTER, changed, false))
                .isInstanceOf(OutputException.class)
                .hasMessage(folder + " was generated from com.example.Orders in com.example:production, but"
                        + " com.example.OrdersKafka in com.example:kafka now uses the same folder."
                        + " Change the outputDirectory or the cluster name of one description. If the first description no longer"
                        + " exists, run generate with -Dkafka-k8s.overwrite to take over the folder.");
        assertThat(folder.resolve("a.yaml")).hasContent("a\n");

        of(ORDERS, production::equals).write(CLUSTER, changed, true);
        assertThat(output.writtenBy()).contains(ORDERS);
    }

    @Test
    void whoWroteAFolderIsNoDifference() {
        write(Map.of("a.yaml", "a\n"));
        assertThat(of(ORDERS).diff(CLUSTER, FILES)).isEmpty();

        of(ORDERS).write(CLUSTER, FILES, false);

        assertThat(of(new Origin("com.example:kafka", "com.example.Renamed", ""))
                        .diff(CLUSTER, FILES))
                .isEmpty();
    }

    private OutputFolder of(Origin origin) {
        return of(origin, writer -> false);
    }

    private OutputFolder of(Origin origin, Predicate<Origin> rival) {
        return new OutputFolder(folder, origin, rival);
    }
}
