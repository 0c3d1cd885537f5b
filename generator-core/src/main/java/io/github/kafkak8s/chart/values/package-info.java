/**
 * The rows of values.yaml: what each does to the description, which settings its schema admits, and which to try.
 *
 * <p>A row never says where its value appears in a template: {@code chart.discovery} finds that out. The build fails if a value changes
 * nothing, or if a difference cannot be explained. To add a value:
 *
 * <ol>
 *   <li>Add a row with the path, its documentation, a schema, a setter, and probes that differ from those of other values. The schema must
 *       refuse text that could break out of its place in the YAML. {@code _rules.tpl} checks the schema. {@code ChartValues} defines the order in values.yaml.
 *   <li>If output depends on several values, add a Java function to {@code DerivedValues}, and an equivalent helper to {@code
 *       chart-templates}. For a value without an option in the description, use {@code inFrame}, and extend {@code FrameValuesTest}.
 *   <li>If two values must fit together, add a check to {@code _problems.tpl}. Rules for upgrades belong in {@code _changes.tpl}.
 *   <li>In the tests, add settings to {@code FreshSettings} and an example to {@code chart-values.yaml}. {@code ParityTest} then compares the
 *       chart with the manifests. If the output has a new branch, add a base to {@code ChartBases}.
 *   <li>If another Kafka chart has a key for the same purpose, name the new value in that key's hint in {@code other-charts.tsv}. Without a
 *       hint, the chart tells users to remove the key.
 *   <li>Refresh the goldens, {@code promised-values.txt} and {@code docs/reference}, and review the templates as if they were written by hand.
 * </ol>
 *
 * <p>A value that turns on a feature that the description does not have belongs in {@code chart.switches}.
 *
 * <p>To rename a value, add its older name to {@code KnownValues}, and a case to {@code older-values.yaml} of the tests.
 */
package io.github.kafkak8s.chart.values;
