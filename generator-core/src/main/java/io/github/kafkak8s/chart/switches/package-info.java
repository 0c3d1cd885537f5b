/**
 * The switches of a chart: values that turn on a feature that the description does not have. To add a switch:
 *
 * <ol>
 *   <li>Add a constant to {@code model.ChartSwitch}, and a case to {@code Switches.of}.
 *   <li>Write a class that implements {@code Switch}. {@code EmptyDirSwitch} is a short example.
 *   <li>Write the switch's template in the folder {@code switches} of {@code chart-templates}. The README.md of that module lists the parts.
 *   <li>If another Kafka chart has a key for the same purpose, name the new value in that key's hint in {@code other-charts.tsv}.
 *   <li>In the tests, add the switch to {@code SwitchPositions}, and settings for further values to {@code FreshSettings}.
 * </ol>
 *
 * <p>The templates of Kubernetes objects need no change, because {@code chart.discovery} finds the effects of the new values.
 */
package io.github.kafkak8s.chart.switches;
