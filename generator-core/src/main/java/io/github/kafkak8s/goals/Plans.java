package io.github.kafkak8s.goals;

import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.changes.ClaimTemplates;
import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.folders.ChangeReport;
import io.github.kafkak8s.folders.ClusterFolder;
import io.github.kafkak8s.folders.RenderedFolders;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.options.Options;
import io.github.kafkak8s.output.ScratchFolder;
import io.github.kafkak8s.plan.Delivery;
import io.github.kafkak8s.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** The goal plan: it compares each description with what runs. */
public final class Plans {
    private final Output output;
    private final Project project;
    private final String before;

    private Plans(Output output, String before) {
        this.output = output;
        this.project = output.project();
        this.before = before;
    }

    /** Compares with {@code before}: a Git revision, a folder, a file or a class name, or null for the output folder. */
    public static List<Plan> of(Output output, String before) {
        return new Plans(output, before).plans();
    }

    private List<Plan> plans() {
        List<Definition> found = output.found();
        List<Rendering> renderings = new ArrayList<>(output.manifests());
        if (before == null) {
            return plans(output.baselines(renderings), project.output());
        }
        RunningManifests running = new RunningManifests(project.base(), before);
        Optional<Definition> other = found.stream()
                .filter(definition -> definition.type().getName().equals(before))
                .findFirst();
        Optional<Map<String, String>> one =
                running.ofOneCluster().or(() -> other.map(definition -> definition.manifests(found)));
        if (one.isPresent()) {
            renderings.removeIf(rendering -> other.equals(Optional.of(rendering.definition())));
            return plansSince(one.get(), running, renderings);
        }
        if (running.isFolder()) {
            RenderedFolders old =
                    new RenderedFolders(running.path(), project.output().version());
            List<Baseline> baselines = Baseline.of(output, renderings, old);
            if (baselines.stream().allMatch(this::isNew)) {
                throw nothing();
            }
            return plans(baselines, old);
        }
        // In an older revision, all clusters may be new.
        try (ScratchFolder copy =
                ScratchFolder.of(running.ofRevision(project.output().directory()))) {
            RenderedFolders old =
                    new RenderedFolders(copy.path(), project.output().version());
            return plans(Baseline.of(output, renderings, old), old);
        }
    }

    /** Also for clusters that were rendered in the old folders, and are no more. */
    private List<Plan> plans(List<Baseline> baselines, RenderedFolders old) {
        ChangeReport report = output.changes(baselines);
        List<Plan> plans = new ArrayList<>();
        baselines.forEach(baseline -> plans.add(withCaveats(ofObjects(baseline, report), baseline)));
        plans.addAll(removed(old, baselines));
        report.warnOfUnused(project.log());
        return plans;
    }

    private boolean isNew(Baseline baseline) {
        return (output.withManifests() ? baseline.withManifests() : baseline.folders()).isEmpty();
    }

    private Plan ofObjects(Baseline baseline, ChangeReport report) {
        Rendering rendering = baseline.rendering();
        String title = rendering.definition().title();
        if (isNew(baseline)) {
            return Plan.ofNew(title, delivery(rendering, false), rendering.files());
        }
        return baseline.withManifests().stream()
                .findFirst()
                .map(old -> plan(
                        rendering, delivery(rendering, false), old.manifests().committed(), rendering.files(), report))
                .orElseGet(() -> Plan.ofChart(title, delivery(rendering, true)));
    }

    /** Every plan of a described cluster passes through here, so no plan is empty while a file that users apply differs. */
    private Plan withCaveats(Plan plan, Baseline baseline) {
        Definition definition = baseline.rendering().definition();
        Caveats caveats = new Caveats(
                output,
                baseline,
                () -> output.charts(List.of(definition)).get(0).files());
        return plan.withCaveats(
                plan.objects().isEmpty() && !baseline.folders().isEmpty()
                        ? caveats.ofEqualObjects()
                        : caveats.ofAnyChange());
    }

    /** Of the clusters that update what one runs. */
    private List<Plan> plansSince(Map<String, String> running, RunningManifests source, List<Rendering> renderings) {
        if (!RunningCluster.of(Changes.readable(running, Map.of())).isComplete()) {
            throw new GoalException("kafka-k8s.before: " + before
                    + " is incomplete. A StatefulSet or its ConfigMap is missing or unreadable."
                    + " Export or generate the manifests again.");
        }
        ChangeReport report = output.newReport();
        List<Plan> plans = new ArrayList<>();
        for (Rendering rendering : renderings) {
            if (Changes.isUpdate(running, rendering.files())) {
                // As "helm upgrade" does. For a folder, they are as "generate" writes them.
                SortedMap<String, String> files =
                        source.isFolder() ? rendering.files() : ClaimTemplates.kept(running, rendering.files());
                report.add(rendering.definition(), Changes.between(running, files));
                Plan plan = plan(rendering, delivery(rendering, source.isFile()), running, files, report);
                plans.add(withCaveats(plan, source.baselineOf(rendering)));
            }
        }
        if (plans.isEmpty()) {
            throw nothing();
        }
        report.warnOfUnused(project.log());
        return plans;
    }

    private GoalException nothing() {
        return new GoalException("kafka-k8s.before: " + before
                + " contains nothing to compare with. None of its StatefulSets has the same namespace and name as a StatefulSet"
                + " of this module.");
    }

    /** Clusters that were rendered there, and are no more. */
    private List<Plan> removed(RenderedFolders old, List<Baseline> baselines) {
        List<Plan> plans = new ArrayList<>();
        for (String cluster : project.left(old, output.found())) {
            List<ClusterFolder> folders = old.of(cluster);
            if (!folders.isEmpty() && project.output().of(cluster).isEmpty()) {
                ClusterFolder gone = folders.get(0);
                boolean isMoved = baselines.stream()
                        .anyMatch(baseline -> baseline.folders().indexOf(gone) == 0);
                plans.add(
                        isMoved
                                ? Plan.ofMoved(cluster)
                                : Plan.ofRemoved(cluster, gone.manifests().committed()));
            }
        }
        return plans;
    }

    private static Plan plan(
            Rendering rendering,
            Delivery delivery,
            Map<String, String> running,
            SortedMap<String, String> files,
            ChangeReport report) {
        String title = rendering.definition().title();
        Findings findings = new Findings();
        rendering
                .folder()
                .edited(rendering.files())
                .ifPresent(why -> findings.first(Effect.NONE, "generate refuses this: " + why));
        if (Options.in(running).isEmpty()) {
            findings.note(
                    Effect.NONE,
                    "The old state has no complete " + Options.FILE
                            + ", so this plan shows only the values of sizes, images, settings, topics and applications.");
        }
        return Plan.of(title, delivery, running, files, report.of(title).with(findings.others()));
    }

    private Delivery delivery(Rendering rendering, boolean isRelease) {
        KafkaCluster cluster = rendering.definition().cluster();
        Delivery delivery = isRelease
                ? Delivery.ofChart(
                        project.command().name(rendering.path().resolveSibling("chart")),
                        cluster.name(),
                        cluster.namespace().name())
                : Delivery.ofManifests(project.command().name(rendering.path()));
        return rendering.folder().committed().equals(rendering.files())
                ? delivery
                : delivery.after(project.command().generateWithout());
    }
}
