package io.github.kafkak8s.chart.template;

import io.github.kafkak8s.chart.template.TemplateNode.Member;
import io.github.kafkak8s.chart.template.TemplateNode.One;
import io.github.kafkak8s.yaml.Json;
import io.github.kafkak8s.yaml.Yaml;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Writes explained trees as Helm templates that read as if written by hand. */
public final class TemplatePrinter {
    private static final String INDENT = "  ";
    /** Keeps empty lines and blanks beside an action that trims. */
    private static final String NOTHING = "{{ \"\" }}";

    private final String entries;
    private final List<String> lines = new ArrayList<>();
    private final Deque<Condition> guards = new ArrayDeque<>();
    private Actions actions = Actions.OUTSIDE_OF_RANGES;

    /** The name of a named text whose first line comes next. */
    private Optional<String> starting = Optional.empty();

    private TemplatePrinter(String entries) {
        this.entries = entries;
    }

    /**
     * A file of documents: a list, or either a list or an empty one.
     *
     * @param entries the name of the template that merges and writes maps, such as labels
     */
    public static String file(TemplateNode documents, String entries) {
        TemplatePrinter printer = new TemplatePrinter(entries);
        if (documents instanceof TemplateNode.Either either) {
            printer.open("", either.condition());
            printer.documents((TemplateNode.Items) either.then());
            printer.close("");
        } else {
            printer.documents((TemplateNode.Items) documents);
        }
        return printer.text();
    }

    private void documents(TemplateNode.Items documents) {
        boolean several =
                documents.members().size() > 1 || !(documents.members().get(0) instanceof One);
        members(documents.members(), "", document -> {
            if (several) {
                lines.add("---");
            }
            block(document.node(), "");
        });
    }

    /**
     * The definition of a named template.
     *
     * @param entries as for {@link #file}
     */
    public static String definition(String name, TemplateNode body, String entries) {
        TemplatePrinter printer = new TemplatePrinter(entries);
        printer.lines.add("{{- define \"" + name + "\" -}}");
        printer.starting = body.isMap() ? Optional.empty() : Optional.of(name);
        printer.block(body instanceof TemplateNode.Fields map ? map.unguardedFirst() : body, "");
        // A text keeps its last line break, which is a part of it.
        printer.lines.add(body.isMap() ? "{{- end }}" : "{{ end -}}");
        return printer.text();
    }

    /** Each line break of a text stands before an action, and a text cannot start with one. */
    private void refuseAtStart() {
        starting.ifPresent(name -> {
            throw new Unexplained(
                    List.of(name + " starts with a line that depends on a condition, which a named template"
                            + " cannot; start it with one that does not"));
        });
    }

    /** Starts a branch. At the start of a text, the action must also remove the line break after it. */
    private void branch(String indent, String keywords, Condition condition) {
        action(indent, "{{- " + keywords + (starting.isPresent() ? " -}}" : " }}"));
        guards.push(condition);
    }

    private String text() {
        for (int i = 0; i + 1 < lines.size(); i++) {
            String line = lines.get(i);
            boolean blanks = line.isEmpty() || line.endsWith(" ");
            if (blanks && lines.get(i + 1).stripLeading().startsWith("{{-")) {
                lines.set(i, line + NOTHING);
            }
        }
        return String.join("\n", lines) + "\n";
    }

    /** The members of a container. Neighbours with one condition share its {@code if} and its {@code else}. */
    private void members(List<Member> members, String indent, Consumer<One> one) {
        int at = 0;
        while (at < members.size()) {
            Branches branches =
                    Branches.first(members.subList(at, members.size())).orElse(null);
            List<Expression> maps = TemplateNode.Verbatim.mapsAtStart(members.subList(at, members.size()));
            if (branches != null) {
                open(indent, branches.condition());
                branches(branches, indent, one);
                close(indent);
                at += branches.size();
            } else if (!maps.isEmpty()) {
                action(indent, "{{- " + merged(maps, indent) + " }}");
                at += maps.size();
            } else if (members.get(at) instanceof One part) {
                one.accept(part);
                at++;
            } else {
                refuseAtStart();
                many(members.get(at), indent, one);
                at++;
            }
        }
    }

    /** The branches after their {@code if}. Where all of the second one depend on one more condition, {@code else if} spares a level. */
    private void branches(Branches branches, String indent, Consumer<One> one) {
        Optional<String> before = starting;
        List<Member> others = branches.otherwise();
        if (others.isEmpty()) {
            refuseAtStart();
        }
        members(branches.then(), indent, one);
        if (others.isEmpty()) {
            return;
        }
        starting = before;
        guards.pop();
        Optional<Branches> next = Branches.first(others).filter(inner -> inner.size() == others.size());
        if (next.isPresent()) {
            branch(
                    indent,
                    "else if " + next.get().condition().helm(),
                    next.get().condition());
            branches(next.get(), indent, one);
        } else {
            branch(indent, "else", branches.condition().negated());
            members(others, indent, one);
        }
    }

    /** The comment says what it is about, unless the names of flags or a guard around it say the same. */
    private void open(String indent, Condition condition) {
        boolean isPlain = condition.about().stream().allMatch(helm -> helm.endsWith(".enabled") && !helm.contains(" "));
        if (!isPlain && guards.stream().noneMatch(outer -> outer.says().equals(condition.says()))) {
            action(indent, Actions.comment(condition));
        }
        branch(indent, "if " + condition.helm(), condition);
    }

    private void close(String indent) {
        action(indent, "{{- end }}");
        guards.pop();
    }

    private void many(Member member, String indent, Consumer<One> one) {
        if (member instanceof TemplateNode.IncludedEntries included) {
            include(included.name(), indent);
        } else if (member instanceof TemplateNode.Preferred preferred) {
            action(indent, "{{- with " + preferred.helm() + " }}");
            action(indent, "{{- . | nindent " + indent.length() + " }}");
            action(indent, "{{- else }}");
            members(preferred.otherwise(), indent, one);
            action(indent, "{{- end }}");
        } else if (member instanceof TemplateNode.Verbatim verbatim) {
            String all = verbatim.all().helm();
            String write = " | nindent " + indent.length() + " }}";
            boolean isThere = !all.contains(" ")
                    && guards.stream().anyMatch(guard -> guard.helm().equals(all));
            action(
                    indent,
                    isThere ? "{{- toYaml " + all + write : "{{- with " + all + " }}{{ toYaml ." + write + "{{ end }}");
        } else if (member instanceof TemplateNode.Repeated repeated) {
            lines.add(indent + actions.range(repeated.over()));
            Actions outside = actions;
            actions = Actions.INSIDE_OF_RANGES;
            members(List.of(new One(Optional.empty(), null, repeated.node())), indent, one);
            actions = outside;
            action(indent, "{{- end }}");
        }
    }

    /** One call writes all maps of a place, since YAML has each key once. */
    private String merged(List<Expression> maps, String indent) {
        return maps.stream()
                .map(map -> " " + Condition.operand(map.helm()))
                .collect(Collectors.joining("", "include \"" + entries + "\" (list " + indent.length(), ")"));
    }

    private void block(TemplateNode node, String indent) {
        if (node instanceof TemplateNode.Constant constant && !constant.hasRaw()) {
            yaml(constant.tree(), indent);
        } else if (node instanceof TemplateNode.Constant constant) {
            block(constant.expanded(), indent);
        } else if (node instanceof TemplateNode.Fields fields) {
            members(fields.members(), indent, entry -> entry(entry.key(), entry.node(), indent));
        } else if (node instanceof TemplateNode.Items items) {
            members(items.members(), indent, item -> item(item.node(), indent));
        } else if (node instanceof TemplateNode.Included included) {
            include(included.name(), indent);
        } else if (node instanceof TemplateNode.Lines text) {
            members(text.members(), indent, line -> line(line.node(), indent));
        } else {
            throw new IllegalStateException("a block cannot be " + node);
        }
    }

    private void entry(String key, TemplateNode node, String indent) {
        String name = indent + Actions.literal(Yaml.scalar(key)) + ":";
        if (node instanceof TemplateNode.Overridable overridable) {
            String others = merged(overridable.maps(), indent) + " | fromYaml";
            action(indent, "{{- if not (hasKey (" + others + ") " + Json.line(key) + ") }}");
            entry(key, overridable.node(), indent);
            action(indent, "{{- end }}");
        } else if (node instanceof TemplateNode.Included || node instanceof TemplateNode.Lines) {
            lines.add(name + " |");
            block(node, indent + INDENT);
        } else if (node instanceof TemplateNode.Constant constant && !constant.hasRaw()) {
            yaml(Map.of(key, constant.tree()), indent);
        } else if (node.isLeaf()) {
            lines.add(name + " " + leaf(node));
        } else {
            lines.add(name);
            block(node, node.isMap() ? indent + INDENT : indent);
        }
    }

    private void item(TemplateNode node, String indent) {
        if (node instanceof TemplateNode.Included || node instanceof TemplateNode.Lines) {
            lines.add(indent + "- |");
            block(node, indent + INDENT);
        } else if (node instanceof TemplateNode.Constant constant && !constant.hasRaw()) {
            yaml(List.of(constant.tree()), indent);
        } else if (node.isLeaf()) {
            lines.add(indent + "- " + leaf(node));
        } else {
            int first = lines.size();
            block(node instanceof TemplateNode.Fields map ? map.unguardedFirst() : node, indent + INDENT);
            String start = lines.get(first).substring(indent.length());
            if (start.startsWith(INDENT + "{{-")) {
                lines.add(first, indent + "-");
            } else {
                lines.set(first, indent + "- " + start.substring(INDENT.length()));
            }
        }
    }

    private void line(TemplateNode node, String indent) {
        if (node instanceof TemplateNode.Constant constant) {
            String text = Actions.literal((String) constant.tree());
            lines.add(text.isEmpty() ? "" : indent + text);
        } else if (node instanceof TemplateNode.Text text) {
            lines.add(indent + actions.inLine(text));
        } else if (node instanceof TemplateNode.Slot slot) {
            action(indent, "{{ " + slot.expression().inText() + " }}");
        } else if (node instanceof TemplateNode.Joined joined) {
            refuseAtStart();
            lines.add(indent + "{{- $items := list }}");
            members(
                    joined.members(),
                    indent,
                    item -> lines.add(indent + "{{- $items = append $items " + actions.operand(item.node()) + " }}"));
            lines.add(indent + Actions.literal(joined.start()) + "{{ join \"" + joined.separator() + "\" $items }}"
                    + joined.end());
        } else {
            throw new IllegalStateException("a line cannot be " + node);
        }
        String line = lines.get(lines.size() - 1);
        if (starting.isPresent() && (line.isEmpty() || line.startsWith(" "))) {
            lines.set(lines.size() - 1, NOTHING + line);
        }
        starting = Optional.empty();
    }

    private String leaf(TemplateNode node) {
        if (node instanceof TemplateNode.Slot slot) {
            return actions.slot(slot);
        }
        if (node instanceof TemplateNode.Text text) {
            return actions.leaf(text);
        }
        return actions.here(((Raw) ((TemplateNode.Constant) node).tree()).helm());
    }

    private void yaml(Object tree, String indent) {
        for (String line : Yaml.writeInOrder(tree).lines().toList()) {
            lines.add(line.isEmpty() ? "" : indent + Actions.literal(line));
        }
    }

    private void action(String indent, String helm) {
        lines.add(indent + actions.here(helm));
    }

    private void include(String name, String indent) {
        action(indent, "{{- include \"" + name + "\" $ | nindent " + indent.length() + " }}");
    }
}
