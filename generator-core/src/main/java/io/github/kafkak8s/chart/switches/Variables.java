package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.layout.Layout;
import java.util.Map;

/**
 * The variables of the frame's JinJava templates, for a switch to change.
 *
 * @param off the layout of the description
 * @param on the layout of {@link Switches#fully}
 * @param ofTemplates the variables of the files in {@code templates/}, computed from {@code on}
 * @param ofPages the variables of README.md and the values files, computed from {@code off}
 */
public record Variables(Layout off, Layout on, Map<String, Object> ofTemplates, Map<String, Object> ofPages) {}
