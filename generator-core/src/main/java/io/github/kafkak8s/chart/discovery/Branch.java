package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.Condition;
import io.github.kafkak8s.chart.template.TemplateNode;
import io.github.kafkak8s.chart.template.TemplateNode.Member;
import io.github.kafkak8s.chart.template.Values;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of a template that Helm reaches if some conditions hold. The absence of an entry, an item or a line is a branch, too.
 *
 * @param probes the numbers of the probes that reach the branch
 * @param conditions the outermost first
 */
record Branch(BitSet probes, List<Condition> conditions) {

    boolean isReachedBy(Values model) {
        return conditions.stream().allMatch(condition -> condition.test().test(model));
    }

    Branch where(Condition condition) {
        BitSet inside = (BitSet) probes.clone();
        inside.and(condition.holds());
        return new Branch(
                inside, Stream.concat(conditions.stream(), Stream.of(condition)).toList());
    }

    /** The conditions as Helm has them. */
    List<String> path() {
        return conditions.stream().map(Condition::helm).toList();
    }

    /** This branch and all branches of its content, each after the branches around it. */
    List<Branch> with(TemplateNode content) {
        List<Branch> all = new ArrayList<>(List.of(this));
        addInner(content, all);
        return all;
    }

    private void addInner(TemplateNode node, List<Branch> all) {
        if (node instanceof TemplateNode.Either either) {
            all.addAll(where(either.condition()).with(either.then()));
            all.addAll(where(either.condition().negated()).with(either.otherwise()));
        }
        for (Member member : node.members()) {
            if (member instanceof TemplateNode.One one) {
                addGuarded(one.guard(), one.node(), all);
            } else if (member instanceof TemplateNode.Repeated range) {
                Optional<Condition> hasElements = range.over().isElement()
                        ? Optional.empty()
                        : Condition.of(range.over()).stream().findFirst();
                addGuarded(hasElements, range.node(), all);
            }
        }
    }

    private void addGuarded(Optional<Condition> guard, TemplateNode node, List<Branch> all) {
        if (guard.isPresent()) {
            all.addAll(where(guard.get()).with(node));
            all.add(where(guard.get().negated()));
        } else {
            addInner(node, all);
        }
    }
}
