package io.github.kafkak8s.chart.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

/** Switches place their rows by the paths of other rows. */
class RowsTest {
    private final Rows rows = add(new Rows(), "storage.size", "storage.className", "storageClass.create", "env");

    @Test
    void rowsKeepTheirOrderAtAnyPlace() {
        Rows afterStorage = add(rows.after("storage"), "a");
        add(rows.before("storage"), "b", "c");
        add(afterStorage, "d");
        add(rows.after("env"), "e", "f");

        assertThat(rows.all())
                .extracting(ChartValue::path)
                .containsExactly(
                        "b",
                        "c",
                        "storage.size",
                        "storage.className",
                        "a",
                        "d",
                        "storageClass.create",
                        "env",
                        "e",
                        "f");
    }

    @Test
    void aSectionIsRemovedWithoutSectionsOfSimilarNames() {
        rows.remove("storage");

        assertThat(rows.all()).extracting(ChartValue::path).containsExactly("storageClass.create", "env");
    }

    @Test
    void aReplacedRowKeepsItsPlaceAndDocumentation() {
        rows.explain("storageClass.create", "Costs $1.");
        rows.needing("env").replace("storageClass.create").offered(cluster -> cluster);

        ChartValue row = rows.all().get(2);
        assertThat(row.doc()).isEqualTo("Sets storageClass.create. Costs $1. Optional.");
        assertThat(row.lens().standard()).isEqualTo(false);
        assertThat(row.needs()).contains("env");
    }

    @Test
    void aMisspelledPlaceIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> rows.after("stor"))
                .withMessage("the chart has no value or section stor");
    }

    private static Rows add(Rows rows, String... paths) {
        for (String path : paths) {
            rows.at(path, path).doc("Sets " + path + ". Optional.").enabled(cluster -> cluster);
        }
        return rows;
    }
}
