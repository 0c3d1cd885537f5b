/**
 * Finds how rendered trees depend on settings: probes many models, lines the results up, and explains every difference by a
 * Helm expression. Knows neither Kafka nor Kubernetes.
 *
 * <p>The way from a model to a template, for {@code replicas: 3} and a {@code Lens} at {@code $.Values.replicaCount}:
 *
 * <ol>
 *   <li>{@code Probes} chooses the first settings: as described, everything on, everything off, and random ones. The model is rendered
 *       under each.
 *   <li>{@code Alignment}, or else {@code ItemsByName}, finds the entries, items and lines of these trees that are the same place. So a place has one value
 *       for each {@code Point}, here 3, 5, 1, 3, …; the points at which the place exists are its {@code Scope}.
 *   <li>{@code Explainer} looks for what yields the same at each point: an {@code Expression} ({@code replicas: {{ int
 *       .Values.replicaCount }}}), a text with expressions in it ({@code Leaves}, {@code TextParser}), a {@code Condition} for its presence,
 *       or a range over a collection ({@code Sequences}, {@code Ranges}, {@code Block}).
 *   <li>If nothing yields the same, the place is {@code Unexplained}: no template is a guess. If two expressions do, {@code TieBreakers}
 *       adds probes that tell the two apart.
 *   <li>{@code Proof} checks that each value varies in each {@code Branch} of the resulting {@code TemplateNode}s, and adds the missing probes.
 *       {@code Discovery} then explains the unproven files again.
 *   <li>{@code TemplatePrinter} writes the trees, and {@code Actions} writes the text in braces.
 * </ol>
 *
 * <p>The templates are right for the probes. Only a comparison of rendered charts shows that they are right for other settings,
 * and that the Helm expression of a {@code Derived} yields the same as its Java function.
 */
package io.github.kafkak8s.chart.discovery;
