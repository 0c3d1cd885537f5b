/**
 * Keys of other Kafka charts. The schema lets them pass, and {@code _other-charts.tpl} accepts or refuses them: only a template can compare
 * them with other values, and answer in whole sentences. To add a key, add a row to {@code other-charts.tsv}.
 */
package io.github.kafkak8s.chart.values.foreign;
