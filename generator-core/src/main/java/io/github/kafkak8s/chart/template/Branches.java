package io.github.kafkak8s.chart.template;

import io.github.kafkak8s.chart.template.TemplateNode.Member;
import io.github.kafkak8s.chart.template.TemplateNode.One;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Neighbours that depend on one condition, so that they can share an {@code if} and an {@code else}. No model has members of both
 * branches, so moving them past each other changes no order.
 *
 * @param then the members where the condition holds
 * @param otherwise those where it does not
 * @param size how many members of the container they come from
 */
record Branches(Condition condition, List<Member> then, List<Member> otherwise, int size) {
    /** Those at the start of some members; empty if the first member depends on no condition. */
    static Optional<Branches> first(List<Member> members) {
        return condition(members.get(0)).map(condition -> {
            List<Member> then = new ArrayList<>();
            List<Member> otherwise = new ArrayList<>();
            int size = 0;
            for (Member member : members) {
                String helm = condition(member).map(Condition::helm).orElse("");
                if (helm.equals(condition.helm())) {
                    split((One) member, then, otherwise);
                } else if (helm.equals(condition.negation())) {
                    split((One) member, otherwise, then);
                } else {
                    break;
                }
                size++;
            }
            return new Branches(condition, then, otherwise, size).positive();
        });
    }

    private Branches positive() {
        return condition.helm().startsWith("not ") && !otherwise.isEmpty()
                ? new Branches(condition.negated(), /* then= */ otherwise, /* otherwise= */ then, size)
                : this;
    }

    /** Its guard, or else what chooses between its two explanations. */
    private static Optional<Condition> condition(Member member) {
        return member.guard()
                .or(() -> member instanceof One one && one.node() instanceof TemplateNode.Either either
                        ? Optional.of(either.condition())
                        : Optional.empty());
    }

    private static void split(One member, List<Member> holds, List<Member> fails) {
        if (member.guard().isEmpty() && member.node() instanceof TemplateNode.Either either) {
            holds.add(new One(Optional.empty(), member.key(), either.then()));
            fails.add(new One(Optional.empty(), member.key(), either.otherwise()));
        } else {
            holds.add(new One(Optional.empty(), member.key(), member.node()));
        }
    }
}
