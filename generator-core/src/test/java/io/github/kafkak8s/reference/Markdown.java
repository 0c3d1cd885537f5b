package io.github.kafkak8s.reference;

import com.sun.source.doctree.AttributeTree;
import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.DocTree;
import com.sun.source.doctree.EndElementTree;
import com.sun.source.doctree.LinkTree;
import com.sun.source.doctree.LiteralTree;
import com.sun.source.doctree.ParamTree;
import com.sun.source.doctree.ReferenceTree;
import com.sun.source.doctree.SeeTree;
import com.sun.source.doctree.StartElementTree;
import com.sun.source.doctree.TextTree;
import com.sun.source.doctree.ThrowsTree;
import com.sun.source.util.SimpleDocTreeVisitor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/** The comment of one element as Markdown. */
final class Markdown extends SimpleDocTreeVisitor<String, Void> {
    private final Comments comments;
    private final Element element;
    private final DocCommentTree comment;
    private final Function<Element, String> links;
    /** Of the link that is open. */
    private String address = "";

    /** @param links the address of an element in the reference; empty if it has none */
    Markdown(Comments comments, Element element, DocCommentTree comment, Function<Element, String> links) {
        this.comments = comments;
        this.element = element;
        this.comment = comment;
        this.links = links;
    }

    /** Everything but the tags, in paragraphs. */
    String body() {
        return text(comment.getFullBody()).replace("\n\nCaution: ", "\n\n**Caution:** ");
    }

    /** The first sentence. */
    String summary() {
        return text(comment.getFirstSentence());
    }

    /** What holds for the parameters, and what is refused. */
    List<String> conditions() {
        List<String> conditions = new ArrayList<>();
        for (DocTree tag : comment.getBlockTags()) {
            if (tag instanceof ParamTree param && !param.isTypeParameter()) {
                conditions.add(withPeriod("`" + param.getName() + "`: " + text(param.getDescription())));
            } else if (tag instanceof ThrowsTree refusal) {
                conditions.add(withPeriod("Throws `"
                        + refusal.getExceptionName().getSignature() + "` " + text(refusal.getDescription())));
            }
        }
        return conditions;
    }

    /** Where there is more. */
    Stream<String> references() {
        return comment.getBlockTags().stream()
                .filter(SeeTree.class::isInstance)
                .map(tag -> text(((SeeTree) tag).getReference()));
    }

    private String text(List<? extends DocTree> trees) {
        return trees.stream()
                .map(tree -> visit(tree, null))
                .collect(Collectors.joining())
                .replaceAll(" *(\n+) *", "$1")
                .strip();
    }

    @Override
    public String visitText(TextTree text, Void none) {
        return spaced(text.getBody()).replace("*", "\\*").replace("_", "\\_");
    }

    @Override
    public String visitLiteral(LiteralTree literal, Void none) {
        String code = spaced(literal.getBody().getBody()).strip();
        return code.matches("docs/[a-z/-]+[.]md") ? "[" + code + "](../" + code.substring(5) + ")" : "`" + code + "`";
    }

    @Override
    public String visitLink(LinkTree link, Void none) {
        return link.getLabel().isEmpty()
                ? visitReference(link.getReference(), null)
                : linked(text(link.getLabel()), link.getReference());
    }

    @Override
    public String visitReference(ReferenceTree reference, Void none) {
        String name = reference.getSignature().replaceFirst("^#", "").replaceFirst("^([a-z0-9]+[.])+", "");
        // Like its heading, a method is named after the type on which a reader calls it.
        String label = comments.target(element, comment, reference)
                .filter(ExecutableElement.class::isInstance)
                .map(method ->
                        name.replaceFirst(".+#", Members.spoken((TypeElement) method.getEnclosingElement()) + "."))
                .orElse(name.replace('#', '.'));
        return linked("`" + label + "`", reference);
    }

    private String linked(String label, ReferenceTree reference) {
        String target = comments.target(element, comment, reference).map(links).orElse("");
        return target.isEmpty() ? label : "[" + label + "](" + target + ")";
    }

    @Override
    public String visitStartElement(StartElementTree start, Void none) {
        return switch (start.getName().toString()) {
            case "p" -> "\n\n";
            case "em" -> "*";
            case "ul" -> "\n";
            case "li" -> "\n- ";
            case "a" -> {
                address = ((AttributeTree) start.getAttributes().get(0))
                        .getValue()
                        .toString();
                yield "[";
            }
            default -> "<" + start.getName() + ">";
        };
    }

    @Override
    public String visitEndElement(EndElementTree end, Void none) {
        return switch (end.getName().toString()) {
            case "em" -> "*";
            case "a" -> "](" + address + ")";
            case "ul", "li" -> "";
            default -> "</" + end.getName() + ">";
        };
    }

    @Override
    protected String defaultAction(DocTree other, Void none) {
        return other.toString();
    }

    private static String withPeriod(String text) {
        return text.endsWith(".") ? text : text + ".";
    }

    private static String spaced(String text) {
        return text.replaceAll("\\s+", " ");
    }
}
