package io.github.kafkak8s.chart.values.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.ChartBases;
import io.github.kafkak8s.chart.switches.OfferedValues;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AdviceTest {
    /** No chart would have a row that names a misspelled or a renamed value. */
    @Test
    void eachRowIsForSomeChart() {
        List<String> paths = Stream.of("ready-chart", "zookeeper-production")
                .flatMap(base -> OfferedValues.all(ChartBases.all().get(base)).stream())
                .map(value -> value.path() + ".")
                .toList();

        assertThat(Advice.ALL)
                .filteredOn(advice -> !advice.hint().isEmpty())
                .allMatch(advice -> advice.fits(name -> paths.stream().anyMatch(path -> path.startsWith(name + "."))));
    }
}
