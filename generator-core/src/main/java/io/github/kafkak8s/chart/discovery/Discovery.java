package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.Raw;
import io.github.kafkak8s.chart.template.TemplateNode;
import io.github.kafkak8s.chart.template.Unexplained;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Makes Helm templates from the documents of models: for every setting of a lens, the templates render the changed model's documents.
 * No place is named by hand, so a field that moves takes its slot with it. All cores take part; the result does not depend on
 * their number.
 *
 * <p>Each round explains the templates that are not proven yet, and adds the probes that these templates lack. Most templates are proven
 * in the first round.
 *
 * @param <M> type of the model
 */
public final class Discovery<M> {
    /** Two or three rounds are usual. A further round follows only if added probes show a new branch, or do not break a tie. */
    private static final int MOST_ROUNDS = 12;

    private final Probes<M> probes;
    private final Renderer<M> renderer;
    private final Observations<M> observations;
    private final Map<Part, TemplateNode> proven = new HashMap<>();
    /** How many conditions the proven parts were checked against. */
    private int conditions;

    /**
     * Renders models.
     *
     * @param <M> type of the model
     */
    public interface Renderer<M> {
        /**
         * For each model, the documents of each file. A document is a tree of maps, lists, texts, {@code Long}, {@code Boolean} and {@link
         * Raw}. A text of several lines starts with no blank and ends in one line break.
         */
        List<Map<String, List<Object>>> render(List<M> models);
    }

    /** A file, or a named template. */
    private record Part(String name, boolean isFile) {}

    /** @param named a template that is a part of another one comes after it */
    public Discovery(Probes<M> probes, List<Derived<M>> derived, List<Named<M>> named, Renderer<M> renderer) {
        this.probes = probes;
        this.renderer = renderer;
        this.observations = new Observations<>(probes, derived, named, renderer);
    }

    /**
     * The templates, with each branch proven.
     *
     * @throws Unexplained if a difference between two models has no explanation, or two; with all such places
     */
    public Templates templates() {
        Map<Part, Unexplained> open = Map.of();
        for (int round = 0; round < MOST_ROUNDS && observations.update(); round++) {
            open = new Round(round).run();
        }
        // The files include the named templates, so a fault of a named template is often reported for a file, too.
        boolean ofFiles = open.keySet().stream().anyMatch(Part::isFile);
        Unexplained.each(open.entrySet().stream().filter(part -> part.getKey().isFile == ofFiles), part -> {
            throw part.getValue();
        });
        Templates templates = new Templates(new TreeMap<>(), new LinkedHashMap<>());
        parts().forEach(part ->
                (part.isFile ? templates.files() : templates.definitions()).put(part.name, proven.get(part)));
        return templates;
    }

    /** The files and the named templates that some probe has. */
    private List<Part> parts() {
        List<Part> parts = new ArrayList<>();
        observations.files().forEach(name -> parts.add(new Part(name, true)));
        observations.named().forEach((name, values) -> {
            if (!Explainer.present(values).isEmpty()) {
                parts.add(new Part(name, false));
            }
        });
        return parts;
    }

    /** One attempt with the probes so far. */
    private final class Round {
        private final Scope scope = observations.scope();
        private final Map<String, Object[]> named = observations.named();
        private final NamedValues namedValues = new NamedValues(named, observations.always());
        private final List<String> probeNames = probes.names();
        private final int number;

        Round(int number) {
            this.number = number;
        }

        /** Returns the parts that are still open, each with its problems in case that no further round follows. */
        Map<Part, Unexplained> run() {
            if (scope.literals().size() > conditions) {
                // No branch is proven against a condition that no probe has met before.
                conditions = scope.literals().size();
                proven.clear();
            }
            List<Part> parts =
                    parts().stream().filter(part -> !proven.containsKey(part)).toList();
            Map<Part, TemplateNode> trees = new ConcurrentHashMap<>();
            Map<Part, Unexplained> failures = new ConcurrentHashMap<>();
            parts.parallelStream().forEach(part -> {
                try {
                    trees.put(part, part.isFile ? file(part.name) : definition(part.name));
                } catch (Unexplained e) {
                    failures.put(part, e);
                }
            });
            Map<Part, Unexplained> open = new LinkedHashMap<>();
            Proof<M> proof = new Proof<>(probes, scope.literals(), observations::values);
            for (Part part : parts) {
                if (failures.containsKey(part)) {
                    open.put(part, failures.get(part));
                } else if (proof.proves(root(part).with(trees.get(part)))) {
                    proven.put(part, trees.get(part));
                } else {
                    open.put(part, new Unexplained(List.of(part.name + " gets new branches with each further probe")));
                }
            }
            Set<List<String>> rivals = new HashSet<>();
            open.values().stream()
                    .flatMap(failure -> failure.ties().stream())
                    .filter(tie -> rivals.add(tie.rivals()))
                    .forEach(tie -> TieBreakers.add(tie, number, probes, observations::values));
            return open;
        }

        /** A range of documents may exist only under a condition, which is then around the whole file. */
        private TemplateNode file(String name) {
            Object[] documents = observations.documents(name);
            Explainer explainer = new Explainer(namedValues, probeNames::get, Explainer.Level.FILE);
            try {
                return explainer.explainBody(scope, documents, name);
            } catch (Unexplained e) {
                return explainer.explain(scope, documents, name);
            }
        }

        private TemplateNode definition(String name) {
            BitSet used = Explainer.present(named.get(name));
            return new Explainer(namedValues.after(name), probeNames::get, Explainer.Level.TREE)
                    .explainBody(scope.where(used), Explainer.some(named.get(name), used), name);
        }

        /** The branch around a whole part. A named template is behind the condition under which models have the template. */
        private Branch root(Part part) {
            BitSet used = Explainer.present(part.isFile ? observations.documents(part.name) : named.get(part.name));
            return new Branch(
                    used,
                    used.cardinality() == scope.size()
                            ? List.of()
                            : scope.find(used).stream().limit(1).toList());
        }
    }

    /**
     * Refuses lenses without an effect. A lens that stands in a template has an effect. For any other lens, a single change must show one.
     *
     * @param templates the text of all templates
     * @throws Unexplained with all such lenses
     */
    public void refuseIdleLenses(String templates) {
        List<String> idle = probes.lenses().stream()
                .filter(lens -> !templates.contains(lens.helm().substring(1)) && isIdle(lens))
                .map(lens -> lens.helm() + " changes nothing: no document differs for " + lens.probes())
                .toList();
        if (!idle.isEmpty()) {
            throw new Unexplained(idle);
        }
    }

    /** Whether nothing changes with another setting. The models take turns with the settings, because each try is a rendering. */
    private boolean isIdle(Lens<M> lens) {
        List<Probe<M>> all = probes.all();
        List<Object> settings = lens.settings();
        return IntStream.range(0, all.size()).allMatch(i -> {
            // Few lenses need more than the first two models. Most of the others need switches, which are on in later
            // models.
            M model = all.get(i < 2 ? i : all.size() + 1 - i).model();
            M changed = lens.set().apply(model, settings.get((i + 1) % settings.size()));
            List<Map<String, List<Object>>> both = renderer.render(List.of(model, changed));
            return both.get(0).equals(both.get(1));
        });
    }
}
