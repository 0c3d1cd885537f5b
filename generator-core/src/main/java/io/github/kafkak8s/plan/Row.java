package io.github.kafkak8s.plan;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Finding;
import io.github.kafkak8s.changes.running.RenderedObjects;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A fact of a plan with its effect, as people read it in text or in Markdown.
 *
 * @param text what it is about, and what happens
 */
record Row(Effect effect, String text) {
    /** More objects than these share one row. */
    private static final int MOST_RELABELLED = 3;

    /** What is refused, cuts off clients or cannot be undone, the worst first. */
    static List<Row> harms(Plan plan) {
        List<Row> rows = new ArrayList<>();
        plan.changes().refusals().forEach(refusal -> rows.add(new Row(Effect.REFUSED, refusal.toString())));
        plan.changes().accepted().forEach(refusal -> rows.add(new Row(Effect.ONE_WAY, "Accepted: " + refusal)));
        List<String> steps = plan.steps().stream().map(Step::text).toList();
        for (Finding finding : plan.changes().others()) {
            if (finding.effect() == Effect.ONE_WAY) {
                int step = steps.indexOf(finding.text()) + 1;
                String text = step == 0 ? finding.text() : withoutAdvice(finding.text()) + " See step " + step + ".";
                rows.add(new Row(Effect.ONE_WAY, text));
            }
        }
        return rows;
    }

    /** The namespace matters only if the object moves to another one. */
    private static String title(RenderedObjects.Id id, Plan plan) {
        boolean moves = plan.objects().stream()
                .map(ObjectChange::object)
                .anyMatch(
                        other -> other.name().equals(id.name()) && other.kind().equals(id.kind()) && !other.equals(id));
        return id.kind() + " " + id.name() + (moves ? " in " + id.namespace() : "");
    }

    /** The first sentences of a step say what happens, and the last one says what to do. */
    private static String withoutAdvice(String text) {
        int last = text.lastIndexOf(". ");
        return last < 0 ? text : text.substring(0, last + 1);
    }

    /** All else that happens, the most harmless last. Objects that only carry a change which the plan states anyway are left out. */
    static List<Row> others(Plan plan) {
        List<Row> rows = new ArrayList<>();
        List<Finding> notes = plan.findings(Finding.Time.MEANWHILE);
        notes.stream()
                .filter(note -> note.effect() != Effect.ONE_WAY)
                .forEach(note -> rows.add(new Row(note.effect(), note.text())));
        long relabelled = plan.objects().stream()
                .filter(object -> object.role() == ObjectChange.Role.METADATA)
                .count();
        if (relabelled > MOST_RELABELLED) {
            rows.add(new Row(Effect.NONE, relabelled + " objects: labels or annotations change"));
        }
        for (ObjectChange object : plan.isNew() ? List.<ObjectChange>of() : plan.objects()) {
            String name = object.object().name();
            boolean isStated = switch (object.role()) {
                case POD_FILES ->
                    plan.objects().stream()
                            .anyMatch(other -> other.object().kind().equals("StatefulSet"));
                case JOB_INPUT ->
                    plan.options().stream().anyMatch(option -> option.path().matches("(topics|applications)\\[.*"));
                case JOB -> !plan.steps().isEmpty();
                case RESTART -> notes.stream().anyMatch(note -> note.object().equals("StatefulSet/" + name));
                case METADATA -> relabelled > MOST_RELABELLED;
                case OTHER -> false;
            };
            if (!isStated) {
                rows.add(new Row(object.effect(), title(object.object(), plan) + ": " + object.what()));
            }
        }
        rows.sort(Comparator.comparing(Row::effect).reversed());
        return rows;
    }
}
