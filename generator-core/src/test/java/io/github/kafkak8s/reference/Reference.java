package io.github.kafkak8s.reference;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.sun.source.doctree.DocCommentTree;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** The pages of docs/reference about the description: each public type and option, from its documentation comment. */
final class Reference {
    /** The site hides its edit button on pages with the first four words. */
    private static final String NOTICE = "This page is generated from the Javadoc in the module `description`.";

    private static final String PARTS = """

            ## Other types

            You rarely need to name these types in a description. Most of them hold the values that you set with the methods above.

            | Type | Purpose |
            |---|---|
            """;

    /**
     * One page.
     *
     * @param title its heading
     * @param note a paragraph before the imports; may be missing
     * @param sections types by what a reader looks for
     * @param parts types that no description names
     */
    record Page(String title, String note, Map<String, List<String>> sections, List<String> parts) {
        Page {
            parts = parts == null ? List.of() : parts;
        }
    }

    private final Comments comments;
    private final Map<String, TypeElement> types;
    private final Map<String, Page> plan;
    /** Where each element is explained, by its name: a page and a heading. */
    private final Map<String, String> addresses = new HashMap<>();

    private final List<String> undocumented = new ArrayList<>();

    Reference(Comments comments) throws IOException {
        this.comments = comments;
        types = comments.types().values().stream()
                .filter(Members::isOffered)
                .collect(Collectors.toMap(Members::name, type -> type, (a, b) -> a, TreeMap::new));
        try (InputStream file = Reference.class.getResourceAsStream("/reference.yaml")) {
            plan = new YAMLMapper().readValue(file, new TypeReference<LinkedHashMap<String, Page>>() {});
        }
        plan.forEach((file, page) -> page.sections().forEach((title, names) -> {
            for (TypeElement type : withNested(names)) {
                Members.constants(type).forEach(constant -> explain(constant, file, constantsOf(type)));
                Members.options(type).forEach(option -> explain(option, file, heading(type, option)));
                if (type.getKind() == ElementKind.ENUM) {
                    explain(type, file, constantsOf(type));
                } else if (!(type.getEnclosingElement() instanceof TypeElement)) {
                    explain(type, file, title);
                } else if (!Members.options(type).isEmpty()) {
                    explain(type, file, heading(type, Members.options(type).get(0)));
                }
            }
        }));
    }

    private void explain(Element element, String file, String heading) {
        addresses.putIfAbsent(key(element), file + slug(heading));
    }

    /** The same for all methods of one name, and for the component of a record that they change. */
    private static String key(Element element) {
        return element instanceof TypeElement
                ? element.toString()
                : element.getEnclosingElement() + "#" + element.getSimpleName();
    }

    /** All public types, by name. */
    Map<String, TypeElement> types() {
        return types;
    }

    Map<String, Page> plan() {
        return plan;
    }

    /** Types and options without a comment, known when all pages are written. */
    List<String> undocumented() {
        return undocumented;
    }

    /** The text of a page. */
    String text(String file) {
        Page page = plan.get(file);
        StringBuilder text = new StringBuilder("# " + page.title() + "\n\n" + opening(page));
        page.sections().forEach((title, names) -> {
            text.append("\n## ").append(title).append("\n\n");
            text.append(markdown(file, types.get(names.get(0)))
                            .map(Markdown::body)
                            .orElse(""))
                    .append("\n");
            withNested(names).forEach(type -> text.append(options(file, type)).append(constants(file, type)));
        });
        return text + parts(file, page) + "\n---\n\n" + NOTICE + "\n";
    }

    /** How to read the headings, with the page's first one as the example, and the imports. */
    private String opening(Page page) {
        List<TypeElement> explained = withNested(
                page.sections().values().stream().flatMap(List::stream).toList());
        String example = explained.stream()
                .flatMap(type -> Members.options(type).stream().map(option -> heading(type, option)))
                .findFirst()
                .orElseThrow();
        return (page.note() == null ? "" : page.note() + "\n\n") + "Headings such as `" + example
                + "` are Java methods, which you can call with these imports:\n\n"
                + "```java\n" + imports(explained) + "```\n";
    }

    /** Of the types in headings and signatures. */
    private String imports(List<TypeElement> explained) {
        return explained.stream()
                .flatMap(type -> Stream.concat(
                        Stream.of(types.get(Members.spoken(type))),
                        Members.options(type).stream().flatMap(option -> Members.types(type, option))))
                .map(Members::imported)
                .filter(name -> !name.matches("java[.]lang[.]\\w+"))
                .distinct()
                .sorted()
                .map(name -> "import " + name + ";\n")
                .collect(Collectors.joining());
    }

    private List<TypeElement> withNested(List<String> names) {
        return names.stream()
                .map(types::get)
                .flatMap(type -> Stream.concat(
                        Stream.of(type),
                        ElementFilter.typesIn(type.getEnclosedElements()).stream()
                                .filter(Members::isOffered)))
                .toList();
    }

    private String options(String file, TypeElement type) {
        StringBuilder text = new StringBuilder();
        Members.options(type).stream()
                .collect(
                        Collectors.groupingBy(option -> heading(type, option), LinkedHashMap::new, Collectors.toList()))
                .forEach((heading, overloads) -> {
                    text.append("\n### ").append(heading).append("\n");
                    overloads.forEach(option -> text.append("\n`")
                            .append(Members.signature(type, option))
                            .append("`\n")
                            .append(explained(file, type, option)));
                });
        return text.toString();
    }

    private String explained(String file, TypeElement type, ExecutableElement option) {
        StringBuilder text = new StringBuilder();
        Stream<String> types = Members.types(type, option)
                .filter(named -> !address(file, named).isEmpty() && !named.equals(type))
                .map(named -> "[`" + Members.name(named) + "`](" + address(file, named) + ")");
        markdown(file, option).ifPresent(comment -> {
            text.append("\n").append(comment.body()).append("\n\n");
            comment.conditions()
                    .forEach(condition -> text.append("- ").append(condition).append("\n"));
            String more = Stream.concat(types, comment.references()).collect(Collectors.joining(", "));
            text.append(more.isEmpty() ? "" : "- See also " + more + ".\n");
        });
        return text.toString().stripTrailing() + "\n";
    }

    private String constants(String file, TypeElement type) {
        List<Element> constants = Members.constants(type);
        return constants.isEmpty()
                ? ""
                : constants.stream()
                        .map(constant -> "- `" + constant.getSimpleName() + "`"
                                + comments.of(constant)
                                        .map(comment -> ": "
                                                + markdown(file, constant, comment)
                                                        .body())
                                        .orElse(""))
                        .collect(Collectors.joining("\n", "\n### " + constantsOf(type) + "\n\n", "\n"));
    }

    /** Types that have no place of their own. */
    private String parts(String file, Page page) {
        List<TypeElement> parts = Stream.concat(
                        page.parts().stream(), page.sections().values().stream().flatMap(List::stream))
                .flatMap(name -> withNested(List.of(name)).stream())
                .filter(type -> page.parts().contains(type.getSimpleName().toString())
                        || (type.getEnclosingElement() instanceof TypeElement
                                && Members.constants(type).isEmpty()))
                .toList();
        return parts.isEmpty()
                ? ""
                : parts.stream()
                        .map(type -> "| `" + Members.name(type) + "` | "
                                + markdown(file, type).map(Markdown::summary).orElse("") + " |\n")
                        .collect(Collectors.joining("", PARTS, ""));
    }

    private Optional<Markdown> markdown(String file, Element element) {
        Optional<DocCommentTree> comment = comments.of(element);
        if (comment.isEmpty()) {
            undocumented.add(element.getEnclosingElement() + "." + element);
        }
        return comment.map(tree -> markdown(file, element, tree));
    }

    private Markdown markdown(String file, Element element, DocCommentTree comment) {
        return new Markdown(comments, element, comment, target -> address(file, target));
    }

    private String address(String file, Element target) {
        String address = addresses.getOrDefault(key(target), "");
        return address.startsWith(file) ? address.substring(file.length()) : address;
    }

    private static String heading(TypeElement type, ExecutableElement option) {
        return Members.spoken(type) + "." + option.getSimpleName();
    }

    private static String constantsOf(TypeElement type) {
        return "Constants of " + Members.name(type);
    }

    /** As forges and the site name headings in links. */
    private static String slug(String heading) {
        return "#"
                + heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9 _-]", "")
                        .replace(' ', '-');
    }
}
