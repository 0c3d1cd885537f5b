package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.Unexplained.Tie;
import io.github.kafkak8s.chart.template.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/** Adds probes that tell two explanations of a place apart. */
final class TieBreakers {
    /** Only a rendering shows whether a probe has the place, so one probe is too few. */
    private static final int FOR_EACH_TIE = 3;

    private static final int MOST_CANDIDATES = 200;
    /** One lens of so many changes. With more changes, fewer candidates would have the place. */
    private static final int ONE_OF = 3;

    private TieBreakers() {}

    /**
     * Changes probes that have the place at random, and keeps the first candidates for which the explanations differ.
     *
     * @param round from 0 on. Each round adds twice as many probes, because a tie that lasts has many more rivals than the two known ones.
     */
    static <M> void add(Tie tie, int round, Probes<M> probes, Function<Probe<M>, Values> values) {
        List<Probe<M>> all = probes.all();
        List<Probe<M>> origins = tie.probes().stream().mapToObj(all::get).toList();
        Random random = new Random(all.size());
        int added = 0;
        for (int i = 0; i < MOST_CANDIDATES && added < (FOR_EACH_TIE << round); i++) {
            List<Object> settings =
                    new ArrayList<>(origins.get(i % origins.size()).settings());
            for (int lens = 0; lens < settings.size(); lens++) {
                if (random.nextInt(ONE_OF) == 0) {
                    List<Object> possible = probes.lenses().get(lens).settings();
                    settings.set(lens, possible.get(random.nextInt(possible.size())));
                }
            }
            Probe<M> candidate = probes.candidate(settings);
            if (tie.differ().test(values.apply(candidate))
                    && probes.add(candidate, "with settings that tell " + tie.rivals() + " apart")) {
                added++;
            }
        }
    }
}
