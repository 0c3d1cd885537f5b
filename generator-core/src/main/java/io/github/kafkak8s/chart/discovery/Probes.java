package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * The settings under which models are rendered: as described, with everything on, with everything off, and changes of these.
 *
 * @param <M> type of the model
 */
public final class Probes<M> {
    private static final long SEED = 7;

    /** Each of them varies half of the texts and numbers, so that none is overlooked. */
    private static final int CONTENTS = 10;

    private final M base;
    private final List<Lens<M>> lenses;
    /** The place of each lens in the list, by its expression. */
    private final Map<String, Integer> numbers = new HashMap<>();
    /** All probes and candidates for probes, by their settings. */
    private final Map<List<Object>, Probe<M>> candidates = new HashMap<>();
    /** The probes, each with a few words about it for messages. */
    private final Map<Probe<M>, String> names = new LinkedHashMap<>();

    /**
     * How many random probes discovery starts with. A larger number gives the same probes and further ones.
     *
     * @param combinations with all settings at random; a model with switches gets half as many
     * @param behindSwitches with most switches on, if the model has switches
     */
    public record Start(int combinations, int behindSwitches) {}

    /**
     * The first probes: other contents of all places that exist as described or with everything on, everything off, and combinations in
     * which any two settings meet. {@link Proof} and {@link TieBreakers} add further probes.
     */
    public Probes(M base, List<Lens<M>> lenses, Start start) {
        this.base = base;
        this.lenses = List.copyOf(lenses);
        lenses.forEach(lens -> numbers.put(lens.helm(), numbers.size()));
        List<Object> described = lenses.stream().map(Lens::standard).toList();
        List<Object> on = lenses.stream().map(Lens::mostOn).toList();
        add(described, "as described");
        add(on, "with everything on");
        contents(described, "as described");
        contents(on, "with everything on");
        add(lenses.stream().map(Probes::least).toList(), "with everything off");
        Combinations random = new Combinations(lenses, SEED);
        boolean hasSwitches = lenses.stream().anyMatch(Lens::isSwitch);
        for (int i = 0; i < start.combinations() / (hasSwitches ? 2 : 1); i++) {
            add(random.next(i % 2 == 0), "with all settings at random");
        }
        switched(hasSwitches ? start.behindSwitches() : 0);
    }

    /**
     * Some places exist only where several switches are on, which happens too seldom by chance. Each lens draws its own numbers, so
     * the same positions of the switches are probed whatever other lenses a model has.
     */
    private void switched(int count) {
        List<SplittableRandom> randoms = lenses.stream()
                .map(lens -> new SplittableRandom(lens.helm().hashCode()))
                .toList();
        for (int i = 0; i < count; i++) {
            List<Object> settings = new ArrayList<>();
            for (int lens = 0; lens < lenses.size(); lens++) {
                Lens<M> one = lenses.get(lens);
                Object drawn = draw(one, randoms.get(lens));
                // Every fourth probe has few settings, because some places exist only while several values are empty.
                boolean isLeftOut = i % 4 == 0
                        && !one.isSwitch()
                        && Lens.isOff(one.standard())
                        && randoms.get(lens).nextInt(4) > 0;
                settings.add(isLeftOut ? one.standard() : drawn);
            }
            add(settings, "with most switches on and other settings at random");
        }
    }

    private static Object draw(Lens<?> lens, SplittableRandom random) {
        Object other = lens.probes().get(random.nextInt(lens.probes().size()));
        if (lens.isSwitch() && lens.needs().isPresent()) {
            // Such switches choose between ways, and a text hides a flag. These odds give each of three ways a third.
            return random.nextInt(lens.type() == Type.FLAG ? 2 : 3) == 0 ? other : lens.standard();
        }
        if (lens.isSwitch() && lens.type() == Type.FLAG) {
            return random.nextInt(4) > 0;
        }
        return random.nextInt(lens.probes().size() + 1) == 0 ? lens.standard() : other;
    }

    private void add(List<Object> settings, String name) {
        add(candidate(settings), name);
    }

    /** Returns false if the candidate is a probe already. */
    boolean add(Probe<M> candidate, String name) {
        return names.putIfAbsent(candidate, name) == null;
    }

    /** Users cannot set a lens that needs a lens that is off, so such a lens keeps its standard setting. */
    Probe<M> candidate(List<Object> wanted) {
        List<Object> settings = new ArrayList<>(wanted);
        for (int lens = 0; lens < settings.size(); lens++) {
            if (!isAvailable(lens, wanted)) {
                settings.set(lens, lenses.get(lens).standard());
            }
        }
        return candidates.computeIfAbsent(settings, first -> new Probe<>(settings, this::model));
    }

    boolean isAvailable(int lens, List<Object> settings) {
        return lenses.get(lens)
                .needs()
                .map(numbers::get)
                .map(needed -> !Lens.isOff(settings.get(needed)) && isAvailable(needed, settings))
                .orElse(true);
    }

    /** The probes so far: first as described, then with everything on. */
    List<Probe<M>> all() {
        return List.copyOf(names.keySet());
    }

    private M model(List<Object> settings) {
        M model = base;
        for (int i = 0; i < settings.size(); i++) {
            if (!settings.get(i).equals(lenses.get(i).standard())) {
                model = lenses.get(i).set().apply(model, settings.get(i));
            }
        }
        return model;
    }

    List<Lens<M>> lenses() {
        return lenses;
    }

    List<String> names() {
        return List.copyOf(names.values());
    }

    /** A switch stays as described: off may mean that other places exist. */
    private static Object least(Lens<?> lens) {
        return lens.isSwitch() ? lens.standard() : lens.off().orElse(lens.standard());
    }

    /** Changes texts, numbers and collections, but switches nothing on or off: all places of the model remain. */
    private void contents(List<Object> from, String name) {
        Random random = new Random(SEED);
        for (int i = 0; i < CONTENTS; i++) {
            List<Object> settings = new ArrayList<>(from);
            for (int lens = 0; lens < settings.size(); lens++) {
                List<Object> others = lenses.get(lens).decides()
                        ? List.of()
                        : lenses.get(lens).likewise(settings.get(lens));
                if (!others.isEmpty() && random.nextBoolean()) {
                    settings.set(lens, others.get(random.nextInt(others.size())));
                }
            }
            add(settings, name + " but other texts and numbers");
        }
    }
}
