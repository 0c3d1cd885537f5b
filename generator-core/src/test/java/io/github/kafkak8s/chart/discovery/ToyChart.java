package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.TemplatePrinter;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Discovers and prints the templates of a {@link Toy}. */
record ToyChart(
        Toy base, List<Lens<Toy>> lenses, List<Derived<Toy>> derived, List<Named<Toy>> named, Probes.Start start) {
    private static final String ENTRIES = "entries";

    ToyChart startingWith(Probes.Start other) {
        return new ToyChart(base, lenses, derived, named, other);
    }

    /** The text of each file. Each lens must have an effect. */
    SortedMap<String, String> templates(Function<Toy, Map<String, List<Object>>> render) {
        Discovery<Toy> discovery = discovery(render);
        Templates templates = discovery.templates();
        SortedMap<String, String> files = new TreeMap<>();
        templates.files().forEach((name, tree) -> files.put(name, TemplatePrinter.file(tree, ENTRIES)));
        discovery.refuseIdleLenses(files.toString() + definitions(templates));
        return files;
    }

    /** The text of each named template. */
    Map<String, String> definitions() {
        return definitions(discovery(toy -> Map.of()).templates());
    }

    private static Map<String, String> definitions(Templates templates) {
        Map<String, String> texts = new TreeMap<>();
        templates
                .definitions()
                .forEach((name, body) -> texts.put(name, TemplatePrinter.definition(name, body, ENTRIES)));
        return texts;
    }

    private Discovery<Toy> discovery(Function<Toy, Map<String, List<Object>>> render) {
        return new Discovery<>(
                new Probes<>(base, lenses, start),
                derived,
                named,
                toys -> toys.stream().map(render).toList());
    }
}
