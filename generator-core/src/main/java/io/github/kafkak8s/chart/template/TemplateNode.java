package io.github.kafkak8s.chart.template;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A node of an explained tree: what it is in every model. */
public sealed interface TemplateNode {

    /** Whether it is a map in every model. */
    default boolean isMap() {
        return this instanceof Fields || (this instanceof Constant constant && constant.tree() instanceof Map);
    }

    /** Whether it is one action, or a text with actions in it, that stands behind a key or a dash. */
    default boolean isLeaf() {
        return this instanceof Slot
                || this instanceof Text
                || (this instanceof Constant constant && constant.tree() instanceof Raw);
    }

    /** The entries, items or lines, unless this node is a constant. */
    default List<Member> members() {
        return List.of();
    }

    /** This tree after a change of each map that is not a constant, inner maps first. */
    default TemplateNode withMaps(UnaryOperator<Fields> change) {
        if (this instanceof Fields fields) {
            return change.apply(new Fields(withMaps(fields.members(), change)));
        }
        if (this instanceof Items items) {
            return new Items(withMaps(items.members(), change));
        }
        if (this instanceof Either either) {
            return new Either(
                    either.condition(),
                    either.then().withMaps(change),
                    either.otherwise().withMaps(change));
        }
        return this;
    }

    private static List<Member> withMaps(List<Member> members, UnaryOperator<Fields> change) {
        List<Member> changed = new ArrayList<>();
        for (Member member : members) {
            if (member instanceof One one) {
                changed.add(one.with(one.node().withMaps(change)));
            } else if (member instanceof Repeated repeated) {
                changed.add(new Repeated(repeated.over(), repeated.node().withMaps(change)));
            } else {
                changed.add(member);
            }
        }
        return changed;
    }

    /** The same in every model. */
    record Constant(Object tree) implements TemplateNode {
        /** Whether there is an action in it, which a serializer of YAML would quote. */
        boolean hasRaw() {
            return hasRaw(tree);
        }

        private static boolean hasRaw(Object tree) {
            if (tree instanceof Map<?, ?> map) {
                return map.values().stream().anyMatch(Constant::hasRaw);
            }
            return tree instanceof Raw
                    || (tree instanceof List<?> list && list.stream().anyMatch(Constant::hasRaw));
        }

        /** A map or a list as a node of its members. */
        TemplateNode expanded() {
            List<Member> members = new ArrayList<>();
            if (tree instanceof Map<?, ?> map) {
                map.forEach((key, value) -> members.add(new One(Optional.empty(), (String) key, new Constant(value))));
                return new Fields(members);
            }
            ((List<?>) tree).forEach(item -> members.add(new One(Optional.empty(), null, new Constant(item))));
            return new Items(members);
        }
    }

    /** A leaf that is what one expression yields. */
    record Slot(Expression expression, boolean isText) implements TemplateNode {}

    /**
     * One line of text with expressions in it.
     *
     * @param parts texts and expressions
     * @param samples what it is in the probed models
     */
    record Text(List<Object> parts, List<String> samples) implements TemplateNode {}

    /** Lines of a text that ends in a line break. */
    record Lines(List<Member> members) implements TemplateNode {}

    /** One line with items between its start and its end. */
    record Joined(String start, String separator, List<Member> members, String end) implements TemplateNode {}

    /** A text that a named template yields. */
    record Included(String name) implements TemplateNode {}

    /** A map. */
    record Fields(List<Member> members) implements TemplateNode {
        /**
         * With an entry that is always there at its start, where neither a list item nor a named template can have a
         * condition; the order of a map's entries has no meaning.
         */
        Fields unguardedFirst() {
            List<Member> reordered = new ArrayList<>(members);
            for (Member member : members) {
                if (member instanceof One one && one.guard().isEmpty() && !(one.node() instanceof Either)) {
                    reordered.remove(one);
                    reordered.add(0, one);
                    break;
                }
            }
            return new Fields(reordered);
        }
    }

    /** A list. */
    record Items(List<Member> members) implements TemplateNode {}

    /** A leaf with one of two explanations. */
    record Either(Condition condition, TemplateNode then, TemplateNode otherwise) implements TemplateNode {}

    /** The value of an entry that is left out if one of these maps has the entry's key. */
    record Overridable(TemplateNode node, List<Expression> maps) implements TemplateNode {}

    /** A part of a map, a list or a text. */
    sealed interface Member {
        /** Where it is present; empty if everywhere. */
        default Optional<Condition> guard() {
            return Optional.empty();
        }
    }

    /** One entry, item or line; {@code key} is null but for entries. */
    record One(Optional<Condition> guard, String key, TemplateNode node) implements Member {
        public One with(TemplateNode other) {
            return new One(guard, key, other);
        }
    }

    /** One item or line for each element of a collection. */
    record Repeated(Expression over, TemplateNode node) implements Member {}

    /** Entries that a named template yields. */
    record IncludedEntries(String name) implements Member {}

    /** Entries or items that are written as the user gave them. */
    record Verbatim(Expression all) implements Member {
        /** The maps with which some members start. */
        public static List<Expression> mapsAtStart(List<Member> members) {
            return members.stream()
                    .takeWhile(member -> member instanceof Verbatim verbatim && verbatim.all.type() == Type.MAP)
                    .map(member -> ((Verbatim) member).all)
                    .toList();
        }
    }

    /** The entries that an expression yields as YAML, or other entries if the expression yields nothing. */
    record Preferred(String helm, List<Member> otherwise) implements Member {}
}
