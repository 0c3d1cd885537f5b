/**
 * Turns the description of a Kafka cluster into files; see {@link io.github.kafkak8s.Generator}.
 *
 * <p>Releases stay compatible in this package, in {@code project}, in {@code model} with the packages below it, and in {@code Decorations}, {@code
 * Decoration}, {@code DecoratedClusterDefinition}, {@code DekorateDecorators}, {@code ChartInfo}, {@code Problem} and {@code InvalidClusterException}. All
 * other types are internal, and so are the constructors of records: a new option adds a component. Use the static methods, such
 * as {@code Brokers.of}.
 */
package io.github.kafkak8s;
