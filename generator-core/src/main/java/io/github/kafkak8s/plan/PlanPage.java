package io.github.kafkak8s.plan;

import io.github.kafkak8s.changes.finding.Effect;
import java.util.List;

/** Plans in Markdown, for a comment under a pull request. */
public final class PlanPage {
    /** GitHub limits a comment to 65,536 characters. */
    private static final int MOST_OPTIONS = 200;

    private PlanPage() {}

    public static String of(List<Plan> plans) {
        StringBuilder text = new StringBuilder("## What this does to running Kafka clusters\n");
        plans.forEach(plan -> text.append("\n### " + plan.cluster() + "\n\n").append(section(plan)));
        if (plans.size() > 1) {
            text.append("\n### Summary\n\n| Effect | Cluster | Changes |\n|---|---|---|\n");
            PlanText.worstFirst(plans)
                    .forEach(plan -> text.append(
                            "| " + plan.effect() + " | " + plan.cluster() + " | " + PlanText.amounts(plan) + " |\n"));
        }
        return text.toString();
    }

    private static String section(Plan plan) {
        if (plan.isEmpty()) {
            return "Nothing changes.\n";
        }
        StringBuilder text = new StringBuilder("**" + PlanText.summary(plan).replaceFirst("[,.]", "**$0") + "\n");
        List<Row> harms = Row.harms(plan);
        if (!harms.isEmpty()) {
            text.append(plan.effect() == Effect.REFUSED ? "\n> [!CAUTION]\n" : "\n> [!WARNING]\n");
            harms.forEach(row -> text.append("> - **" + row.effect() + ":** " + escaped(row.text()) + "\n"));
        }
        text.append(options(plan.options()));
        List<Row> others = Row.others(plan);
        if (!others.isEmpty()) {
            text.append("\n| Effect | What happens |\n|---|---|\n");
            others.forEach(row -> text.append(
                    "| " + row.effect() + " | " + escaped(row.text()).replace("\n", " ") + " |\n"));
        }
        if (!plan.steps().isEmpty()) {
            text.append("\nSteps:\n\n");
        }
        int number = 1;
        for (Step step : plan.steps()) {
            text.append(number++ + ". " + escaped(step.text()).replace("\n", "\n   ") + "\n");
            if (!step.commands().isEmpty()) {
                text.append("\n   ```sh\n");
                step.commands().forEach(command -> text.append("   " + command + "\n"));
                text.append("   ```\n");
            }
        }
        return text.toString();
    }

    /** A block of code, in which users' text stays text. No line of it can begin with a fence. */
    private static String options(List<OptionChange> options) {
        if (options.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder("\n```diff\n");
        options.stream()
                .limit(MOST_OPTIONS)
                .forEach(option -> text.append(
                        option.sign().replace('~', '!') + " " + option.path() + "  " + option.values() + "\n"));
        text.append("```\n");
        if (options.size() > MOST_OPTIONS) {
            text.append("\nThe log of the build lists " + (options.size() - MOST_OPTIONS) + " more.\n");
        }
        return text.toString();
    }

    /** Settings are quoted in it, which may contain HTML, links, or names of people who would get a mail. */
    private static String escaped(String text) {
        return text.replaceAll("[\\\\`<\\[|]", "\\\\$0").replace("@", "@&#8203;");
    }
}
