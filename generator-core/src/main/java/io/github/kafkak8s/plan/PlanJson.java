package io.github.kafkak8s.plan;

import io.github.kafkak8s.changes.finding.Finding;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.yaml.Json;
import java.util.List;
import java.util.Map;

/** Plans in JSON, for other programs. Its records have the names and the order of the fields there. */
public final class PlanJson {
    private PlanJson() {}

    private record Cluster(
            String cluster,
            String effect,
            int minutes,
            List<Refused> refusals,
            List<Refused> accepted,
            List<Changed> objects,
            List<String> notes,
            List<Step> steps,
            List<OptionChange> options) {}

    private record Refused(String token, String path, String effect, String instead) {
        private Refused(Refusal refusal) {
            this(refusal.token(), refusal.path(), refusal.effect(), refusal.instead());
        }
    }

    private record Changed(
            String effect, String kind, String namespace, String name, String what, List<String> restarts) {}

    public static String of(List<Plan> plans) {
        return Json.write(
                Map.of("clusters", plans.stream().map(PlanJson::cluster).toList()));
    }

    private static Cluster cluster(Plan plan) {
        return new Cluster(
                plan.cluster(),
                plan.effect().toString(),
                plan.minutes(),
                plan.changes().refusals().stream().map(Refused::new).toList(),
                plan.changes().accepted().stream().map(Refused::new).toList(),
                plan.objects().stream().map(PlanJson::changed).toList(),
                plan.findings(Finding.Time.MEANWHILE).stream()
                        .map(Finding::text)
                        .toList(),
                plan.steps(),
                plan.options());
    }

    private static Changed changed(ObjectChange change) {
        var id = change.object();
        return new Changed(
                change.effect().toString(), id.kind(), id.namespace(), id.name(), change.what(), change.restarts());
    }
}
