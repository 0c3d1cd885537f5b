package io.github.kafkak8s.chart.frame;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.ChartSwitch;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A misspelled name of a part would silently leave a check or a note out of the chart. */
class SwitchTemplatesTest {
    private static final Pattern INCLUDE = Pattern.compile("\\[% include \"([^\"]+)\" %]");

    @Test
    void theFrameIncludesEachPartOnce() {
        List<String> included = ChartFrame.FILES.stream()
                .flatMap(file -> INCLUDE.matcher(FrameSource.read(file)).results())
                .map(include -> include.group(1))
                .toList();

        assertThat(included)
                .doesNotHaveDuplicates()
                .containsAll(new SwitchTemplates(List.of(ChartSwitch.values())).names());
    }

    @ParameterizedTest
    @EnumSource(ChartSwitch.class)
    void eachSwitchHasARowInTheReadme(ChartSwitch one) {
        assertThat(new SwitchTemplates(List.of(one)).included("switches/readme-row"))
                .matches("(\\|.*\\|\\R)+");
    }
}
