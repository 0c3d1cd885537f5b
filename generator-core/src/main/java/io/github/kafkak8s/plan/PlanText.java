package io.github.kafkak8s.plan;

import static io.github.kafkak8s.records.Spelling.count;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.plan.Colours.Tone;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans as text, for a terminal and for the log of a build. */
public final class PlanText {
    /** Longer paths do not move the values of all other lines to the right. */
    private static final int WIDEST_PATH = 48;

    private static final int WIDEST_VALUES = 90;

    private PlanText() {}

    public static String of(Plan plan) {
        return of(plan, Colours.NONE);
    }

    /** What hurts comes first, then the options, what else happens, and the steps. */
    public static String of(Plan plan, Colours colours) {
        String heading = colours.paint(Tone.HEADING, plan.cluster()) + ": " + summary(plan) + "\n";
        if (plan.isEmpty()) {
            return heading;
        }
        return Stream.of(
                        rows(Row.harms(plan), colours),
                        options(plan, colours),
                        rows(Row.others(plan), colours),
                        steps(plan))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("\n", heading + "\n", ""));
    }

    /** One line for each cluster, the worst first. */
    public static String overview(List<Plan> plans, Colours colours) {
        return colours.paint(Tone.HEADING, "Summary") + "\n"
                + rows(
                        worstFirst(plans).stream()
                                .map(plan -> new Row(plan.effect(), plan.cluster() + ": " + amounts(plan)))
                                .toList(),
                        colours);
    }

    static List<Plan> worstFirst(List<Plan> plans) {
        return plans.stream()
                .sorted(Comparator.comparing(Plan::effect).reversed())
                .toList();
    }

    /** How much changes, such as {@code 2 options, 2 objects, 3 pod restarts}. */
    static String amounts(Plan plan) {
        if (plan.isEmpty()) {
            return "nothing changes";
        }
        if (plan.isNew() || plan.losesFolder()) {
            return plan.isNew() ? "new cluster" : plan.effect() == Effect.NONE ? "moved" : "removed";
        }
        return count(plan.options().size(), "option") + ", "
                + count(plan.objects().size(), "object") + ", " + count(plan.restarts(), "pod restart")
                + (plan.hasCaveats() ? ", and files to review" : "");
    }

    private static String rows(List<Row> rows, Colours colours) {
        StringBuilder text = new StringBuilder();
        for (Row row : rows) {
            String effect = String.format(Locale.ROOT, "%-15s", row.effect());
            if (row.effect().compareTo(Effect.DYNAMIC) > 0) {
                effect = colours.paint(row.effect().compareTo(Effect.ONE_WAY) < 0 ? Tone.CHANGE : Tone.HARM, effect);
            }
            text.append("  " + effect + "  " + row.text() + "\n");
        }
        return text.toString();
    }

    private static String options(Plan plan, Colours colours) {
        int width = plan.options().stream()
                .mapToInt(option -> option.path().length())
                .filter(length -> length <= WIDEST_PATH)
                .max()
                .orElse(1);
        StringBuilder text = new StringBuilder();
        for (OptionChange option : plan.options()) {
            Tone tone = option.before() == null ? Tone.ADDITION : option.after() == null ? Tone.HARM : Tone.CHANGE;
            String path = String.format(Locale.ROOT, "%s %-" + width + "s", option.sign(), option.path());
            text.append("  " + colours.paint(tone, path) + "  " + wrapped(option, path.length()) + "\n");
        }
        return text.toString();
    }

    /** The options of a large entry, such as a pool of brokers, continue below the first ones. */
    private static String wrapped(OptionChange option, int pathWidth) {
        if (option.before() != null && option.after() != null) {
            return option.values();
        }
        StringBuilder text = new StringBuilder();
        int lineStart = 0;
        for (String part : option.values().split("(?<=;) ", -1)) {
            if (!text.isEmpty() && text.length() - lineStart + part.length() >= WIDEST_VALUES) {
                lineStart = text.append("\n    " + " ".repeat(pathWidth)).length();
            } else if (!text.isEmpty()) {
                text.append(' ');
            }
            text.append(part);
        }
        return text.toString();
    }

    private static String steps(Plan plan) {
        StringBuilder text = new StringBuilder();
        int number = 1;
        for (Step step : plan.steps()) {
            text.append("  " + number++ + ". " + step.text() + "\n");
            step.commands().forEach(command -> text.append("       " + command + "\n"));
        }
        return text.toString();
    }

    /** The worst effect, and how long it takes. */
    static String summary(Plan plan) {
        if (plan.isEmpty()) {
            return "nothing changes.";
        }
        if (plan.isNew()) {
            return "new cluster, with " + count(plan.objects().size(), "object") + ".";
        }
        if (plan.losesFolder()) {
            return plan.effect() == Effect.NONE
                    ? "moved, another folder replaces this folder."
                    : plan.effect() + ", the cluster is removed. A GitOps tool that prunes stops all its pods.";
        }
        int pods = plan.restarts();
        if (plan.hasCaveats() && pods == 0 && plan.effect() != Effect.REFUSED) {
            return (plan.effect() == Effect.NONE
                            ? "no known effect"
                            : plan.effect().toString()) + ", with files that you must review.";
        }
        String restarts = pods + (pods == 1 ? " pod restarts" : " pods restart") + " in about "
                + count(plan.minutes(), "minute") + ", or longer if replicas need time to catch up.";
        return switch (plan.effect()) {
            case NONE -> "no effect on running pods.";
            case REFUSED -> plan.effect() + (pods == 0 ? "." : ". If you accept it, " + restarts);
            default -> plan.effect() + ", " + (pods == 0 ? "no pod restarts." : restarts);
        };
    }
}
