package io.github.kafkak8s.chart.values.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.check.settings.BrokerKey;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.check.settings.SettableKeys;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The schema of a chart takes the value of a broker setting if, and only if, a description may have it. */
class ConfigSchemaTest {
    private static final List<String> TEXTS = List.of(
            "",
            "a",
            "a b",
            "a,b",
            "a, b",
            "a,,b",
            ",a",
            "a,",
            "1",
            "1.5",
            "7d",
            "true",
            "false",
            "0x1f",
            "a.b.C",
            "a..b",
            "classic",
            "classic,consumer",
            "10.0.0.7:100",
            "compact,delete",
            "compact, delete",
            "zstd",
            "3.9",
            "3.9-IV0");

    @ParameterizedTest
    @ValueSource(strings = {"3.9.1", "4.0.0", "4.3.1"})
    @Tag("thorough")
    void everyKeyTakesTheSameAsADescription(String version) {
        BrokerKeys keys = BrokerKeys.of(KafkaVersion.of(version));
        Set<String> different = new TreeSet<>();
        SettableKeys.of(Layout.of(KafkaCluster.named("a").version(KafkaVersion.of(version))))
                .forEach((key, setting) -> {
                    if (Set.of("DOUBLE", "PASSWORD").contains(setting.type()) || key.equals(EffectiveConfig.LOG_DIRS)) {
                        return;
                    }
                    Map<String, Object> schema = ConfigSchema.schema(key, setting);
                    BrokerKey row = keys.find(key).orElseThrow();
                    Set<String> values = new TreeSet<>(TEXTS);
                    setting.range().ifPresent(range -> {
                        for (BigDecimal border : List.of(
                                range.least(), range.most(), range.other().orElse(BigDecimal.ZERO))) {
                            LongStream.rangeClosed(-1, 1)
                                    .mapToObj(BigDecimal::valueOf)
                                    .forEach(step -> values.add(border.add(step).toPlainString()));
                        }
                        values.addAll(List.of("+5", "007", "99999999999999999999"));
                    });
                    for (String value : values) {
                        if (accepts(schema, value) != row.complaint(value).isEmpty()) {
                            different.add(key + "=" + value);
                        }
                        if (value.matches("-?[0-9]{1,15}")
                                && Set.of("SHORT", "INT", "LONG").contains(setting.type())
                                && accepts(schema, Long.valueOf(value))
                                        != row.complaint(value).isEmpty()) {
                            different.add(key + "=" + value + " without quotes");
                        }
                    }
                });

        assertThat(different).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "0, 9",
        "1, 17",
        "-131072, 22",
        "3000, 360000",
        "100, 10000",
        "14, 2147",
        "-12, -3",
        "5, 25",
        "999, 1001"
    })
    void aPatternHoldsExactlyItsRange(long least, long most) {
        Pattern pattern = Pattern.compile(WholeNumbers.pattern(BigInteger.valueOf(least), BigInteger.valueOf(most)));

        assertThat(LongStream.rangeClosed(Math.min(least, 0) - 20_000, most + 20_000)
                        .filter(number -> pattern.matcher(Long.toString(number)).matches()))
                .hasSize((int) (most - least + 1))
                .allMatch(number -> number >= least && number <= most);
    }

    @Test
    void zerosInFrontDoNotCount() {
        String pattern = WholeNumbers.pattern(BigInteger.ONE, BigInteger.valueOf(Integer.MAX_VALUE));

        assertThat("+0002147483647").matches(pattern);
        assertThat("0002147483648").doesNotMatch(pattern);
        assertThat("000").doesNotMatch(pattern);
    }

    private static boolean accepts(Map<String, Object> schema, Object value) {
        if (schema.get("$ref") instanceof String reference) {
            String name = reference.substring(reference.lastIndexOf('/') + 1);
            return accepts(Trees.map(ConfigSchema.definitions().get(name)), value);
        }
        if (schema.get("allOf") instanceof List<?> all) {
            return all.stream().allMatch(one -> accepts(Trees.map(one), value));
        }
        if (schema.get("enum") instanceof List<?> words) {
            return words.contains(value);
        }
        if (value instanceof Long number) {
            return number >= ((Number) schema.get("minimum")).longValue()
                    && number <= ((Number) schema.get("maximum")).longValue()
                    && !(schema.get("then") instanceof Map<?, ?> then && accepts(Trees.map(then.get("if")), value));
        }
        return Pattern.compile((String) schema.get("pattern"))
                .matcher((String) value)
                .find();
    }
}
