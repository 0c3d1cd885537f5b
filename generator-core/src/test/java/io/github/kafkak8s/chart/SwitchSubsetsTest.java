package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A description may offer any switches. Without some of them, values that differ in the ready-made chart can always agree. */
class SwitchSubsetsTest {
    private static final KafkaCluster CLUSTER = KafkaCluster.named("shop");

    @TempDir
    Path folder;

    @Test
    void tlsWithoutAccessFromOutside() throws IOException {
        compare(CLUSTER.coordination(KRaft.dedicated(3)).chartSwitches(ChartSwitch.TLS));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("thorough")
    void oneSwitch(ChartSwitch only) throws IOException {
        compare(CLUSTER.chartSwitches(only));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("thorough")
    void allButOneSwitch(ChartSwitch missing) throws IOException {
        compare(CLUSTER.chartSwitches(EnumSet.complementOf(EnumSet.of(missing)).toArray(ChartSwitch[]::new)));
    }

    private void compare(KafkaCluster cluster) throws IOException {
        Parity parity = new Parity(ChartFolder.of(Generator.chart(cluster, ChartFolder.INFO), folder));
        Combination defaults = Combination.defaults(cluster);

        assertThat(parity.compareWithSchema(defaults)).isTrue();
        for (Map<String, Object> position : SwitchPositions.allOn(defaults)) {
            Combination on = SwitchPositions.set(defaults, position).withoutIdle();
            assertThat(parity.compareWithSchema(on)).as("%s", position.keySet()).isTrue();
        }
        parity.assertParity();
    }
}
