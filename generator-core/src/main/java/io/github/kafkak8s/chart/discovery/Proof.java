package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.Condition;
import io.github.kafkak8s.chart.template.Values;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Checks whether the probes prove the branches of a template, and adds the probes that are missing.
 *
 * <p>If all probes that reach a branch have the same setting of a lens, that setting may have become a constant of the template, or a
 * condition may be missing. So probes must reach each branch with these settings:
 *
 * <ul>
 *   <li>both positions of each flag, and each word of each choice
 *   <li>of each other lens, two different settings, and the setting that is off
 *   <li>settings that make each derived condition true, and settings that make the condition false
 * </ul>
 *
 * <p>A setting needs no probe if a probe leaves the branch with that setting. The branch's conditions tell that without a rendering.
 *
 * @param <M> type of the model
 */
final class Proof<M> {
    private final Probes<M> probes;
    private final Function<Probe<M>, Values> values;
    private final List<Condition> derived;
    /** How many probes the templates were explained from. */
    private final int explained;

    private final List<Probe<M>> all = new ArrayList<>();
    /** For each lens, its settings. */
    private final List<List<Setting>> settings = new ArrayList<>();

    private final Map<Key, Boolean> proven = new HashMap<>();
    /** The settings that leave a branch, and the conditions that cannot hold in the branch, by the branch's path. */
    private final Map<List<String>, Set<Object>> leaving = new HashMap<>();

    private record Key(List<String> path, BitSet probes) {}

    /** One setting of the lens with a number. */
    private static final class Setting {
        private final int lens;
        private final Object value;
        /** The probes that may set the lens, and have this setting. */
        private final BitSet probes = new BitSet();

        Setting(int lens, Object value) {
            this.lens = lens;
            this.value = value;
        }
    }

    /** @param conditions all that the templates may use, with their negations */
    Proof(Probes<M> probes, List<Condition> conditions, Function<Probe<M>, Values> values) {
        Set<String> lenses = probes.lenses().stream().map(Lens::helm).collect(Collectors.toSet());
        this.derived = conditions.stream()
                .filter(condition -> !lenses.containsAll(condition.about()))
                .toList();
        this.probes = probes;
        this.values = values;
        for (Lens<M> lens : probes.lenses()) {
            int number = settings.size();
            settings.add(lens.settings().stream()
                    .map(value -> new Setting(number, value))
                    .toList());
        }
        probes.all().forEach(this::index);
        this.explained = all.size();
    }

    private void index(Probe<M> probe) {
        for (List<Setting> ofLens : settings) {
            for (Setting setting : ofLens) {
                if (setting.value.equals(probe.settings().get(setting.lens))) {
                    setting.probes.set(all.size(), probes.isAvailable(setting.lens, probe.settings()));
                }
            }
        }
        all.add(probe);
    }

    /**
     * Returns false if the template must be explained again with the added probes.
     *
     * @param branches those of one template, each after the branches around it
     */
    boolean proves(List<Branch> branches) {
        boolean isProven = true;
        for (Branch branch : branches) {
            isProven &= proven.computeIfAbsent(new Key(branch.path(), branch.probes()), first -> proves(branch));
        }
        return isProven;
    }

    private boolean proves(Branch branch) {
        Set<Object> leaves = leaving(branch.path());
        BitSet witnesses = (BitSet) branch.probes().clone();
        for (int i = explained; i < all.size(); i++) {
            witnesses.set(i, branch.isReachedBy(values.apply(all.get(i))));
        }
        for (List<Setting> missing = missing(witnesses, leaves);
                !missing.isEmpty();
                missing = missing(witnesses, leaves)) {
            addWitness(branch, witnesses, missing, leaves);
        }
        boolean isProven = missing(branch.probes(), leaves).isEmpty();
        for (Condition condition : derived) {
            if (condition.fails().intersects(branch.probes())
                    && !condition.holds().intersects(branch.probes())
                    && !leaves.contains(condition.helm())) {
                if (hasWitness(branch, witnesses, condition, leaves)) {
                    isProven = false;
                } else {
                    leaves.add(condition.helm());
                }
            }
        }
        return isProven;
    }

    /** A setting or a condition that leaves a branch also leaves the inner branches. */
    private Set<Object> leaving(List<String> path) {
        if (!leaving.containsKey(path)) {
            leaving.put(path, new HashSet<>(path.isEmpty() ? Set.of() : leaving(path.subList(0, path.size() - 1))));
        }
        return leaving.get(path);
    }

    /** If no added witness meets a condition, copies the settings of a probe that meets the condition, as far as the branch allows. */
    private boolean hasWitness(Branch branch, BitSet witnesses, Condition condition, Set<Object> leaves) {
        Predicate<Probe<M>> meets = probe -> condition.test().test(values.apply(probe));
        if (witnesses.stream().filter(i -> i >= explained).mapToObj(all::get).anyMatch(meets)) {
            return true;
        }
        Probe<M> origin = all.get(witnesses.nextSetBit(0));
        int source = condition.holds().nextSetBit(0);
        List<Setting> wanted = settings.stream()
                .flatMap(List::stream)
                .filter(setting -> setting.probes.get(source) && !leaves.contains(setting))
                .toList();
        Probe<M> changed = changed(origin, wanted, branch);
        return meets.test(changed) && add(changed, branch, witnesses);
    }

    /** Returns false if the candidate is a probe already. */
    private boolean add(Probe<M> candidate, Branch branch, BitSet witnesses) {
        boolean isNew = probes.add(candidate, "with other settings in the branch " + branch.path());
        if (isNew) {
            witnesses.set(all.size());
            index(candidate);
        }
        return isNew;
    }

    /** The settings that still need a witness. A lens is left out while no witness may set the lens. */
    private List<Setting> missing(BitSet witnesses, Set<Object> leaves) {
        List<Setting> missing = new ArrayList<>();
        for (List<Setting> ofLens : settings) {
            int seen = 0;
            for (Setting setting : ofLens) {
                seen += setting.probes.intersects(witnesses) ? 1 : 0;
            }
            for (int i = 0; seen > 0 && i < ofLens.size(); i++) {
                Setting setting = ofLens.get(i);
                boolean isRequired =
                        seen == 1 || probes.lenses().get(setting.lens).decides() || Lens.isOff(setting.value);
                if (isRequired && !setting.probes.intersects(witnesses) && !leaves.contains(setting)) {
                    missing.add(setting);
                }
            }
        }
        return missing;
    }

    /** Adds a witness with some missing settings, or else notes that these settings leave the branch. So fewer settings are missing after each call. */
    private void addWitness(Branch branch, BitSet witnesses, List<Setting> missing, Set<Object> leaves) {
        Probe<M> origin = witnesses.stream()
                .mapToObj(all::get)
                .filter(witness -> probes.isAvailable(missing.get(0).lens, witness.settings()))
                .findFirst()
                .orElseThrow();
        Map<Integer, Setting> byLens = new LinkedHashMap<>();
        missing.stream()
                .filter(setting -> probes.isAvailable(setting.lens, origin.settings()))
                .forEach(setting -> byLens.putIfAbsent(setting.lens, setting));
        if (!add(changed(origin, List.copyOf(byLens.values()), branch), branch, witnesses)) {
            leaves.addAll(byLens.values());
        }
    }

    /** The probe with those of some settings that keep the probe in a branch. Few settings leave a branch, so halving is quick. */
    private Probe<M> changed(Probe<M> probe, List<Setting> wanted, Branch branch) {
        List<Object> changed = new ArrayList<>(probe.settings());
        wanted.forEach(setting -> changed.set(setting.lens, setting.value));
        Probe<M> candidate = probes.candidate(changed);
        if (branch.isReachedBy(values.apply(candidate))) {
            return candidate;
        }
        int half = wanted.size() / 2;
        return half == 0
                ? probe
                : changed(changed(probe, wanted.subList(0, half), branch), wanted.subList(half, wanted.size()), branch);
    }
}
