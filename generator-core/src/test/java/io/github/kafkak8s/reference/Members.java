package io.github.kafkak8s.reference;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.ElementFilter;

/** What somebody who writes a description uses of its types. */
final class Members {
    /** Interfaces whose methods others implement or read, so that all of them count. */
    private static final Set<String> IMPLEMENTED = Set.of("KafkaClusterDefinition", "Companion", "ClusterAccess");

    /** Interfaces that nobody names, and the type whose options they have. */
    private static final Map<String, String> SPOKEN =
            Map.of("CommonPods", "KafkaCluster", "ClusterUse", "KafkaCluster", "Extensible", "PodGroup");

    private Members() {}

    /** Whether the pages have it: what is deprecated has a successor there. */
    static boolean isOffered(Element element) {
        return element.getModifiers().contains(Modifier.PUBLIC) && element.getAnnotation(Deprecated.class) == null;
    }

    /** The name of a type as descriptions write it: after that of the type around it. */
    static String name(TypeElement type) {
        String simple = type.getSimpleName().toString();
        return type.getEnclosingElement() instanceof TypeElement outer ? name(outer) + "." + simple : simple;
    }

    /** The name of the type whose option it is for a reader. */
    static String spoken(TypeElement type) {
        boolean ofBrokers = type.getKind() == ElementKind.INTERFACE
                && type.getQualifiedName().toString().contains(".broker.");
        return ofBrokers ? "BrokerConfig" : SPOKEN.getOrDefault(name(type), name(type));
    }

    /** Methods that make a thing or change it, in the order of the source. */
    static List<ExecutableElement> options(TypeElement type) {
        return ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                .filter(method -> isOffered(method)
                        && method.getAnnotation(Override.class) == null
                        && type.getKind() != ElementKind.ENUM
                        && (IMPLEMENTED.contains(name(type))
                                || method.getModifiers().contains(Modifier.STATIC)
                                || isFluent(type, method)))
                .toList();
    }

    /** The constants of an enum, or of another type. */
    static List<Element> constants(TypeElement type) {
        return type.getEnclosedElements().stream()
                .filter(element -> element.getKind() == ElementKind.ENUM_CONSTANT
                        || (element.getKind() == ElementKind.FIELD && isOffered(element)))
                .<Element>map(element -> element)
                .toList();
    }

    /** Whether a chain goes on after it. */
    private static boolean isFluent(TypeElement type, ExecutableElement method) {
        TypeMirror returned = method.getReturnType();
        return returned.getKind() == TypeKind.TYPEVAR || shortened(returned).equals(spoken(type));
    }

    /** As in the source, without what a reader knows: {@code Claim claim(Size size)}. */
    static String signature(TypeElement type, ExecutableElement method) {
        String parameters = method.getParameters().stream()
                .map(parameter -> shortened(parameter.asType()) + " " + parameter.getSimpleName())
                .collect(Collectors.joining(", ", method.getSimpleName() + "(", ")"));
        if (method.isVarArgs()) {
            parameters = parameters.replaceFirst("\\[]( \\w+\\))$", "...$1");
        }
        return isFluent(type, method) ? parameters : shortened(method.getReturnType()) + " " + parameters;
    }

    /** The types that its signature names. */
    static Stream<TypeElement> types(TypeElement of, ExecutableElement method) {
        return Stream.concat(
                        method.getParameters().stream().map(Element::asType),
                        isFluent(of, method) ? Stream.of() : Stream.of(method.getReturnType()))
                .flatMap(Members::named)
                .distinct();
    }

    /** A type, or that of an array's elements, and its type arguments at any depth. */
    private static Stream<TypeElement> named(TypeMirror type) {
        if (type instanceof ArrayType array) {
            return named(array.getComponentType());
        }
        if (type instanceof WildcardType wildcard) {
            return Stream.of(wildcard.getExtendsBound(), wildcard.getSuperBound())
                    .flatMap(Members::named);
        }
        return type instanceof DeclaredType declared
                ? Stream.concat(
                        Stream.of((TypeElement) declared.asElement()),
                        declared.getTypeArguments().stream().flatMap(Members::named))
                : Stream.of();
    }

    /** What a description imports to write the {@linkplain #name name} of a type. */
    static String imported(TypeElement type) {
        return type.getEnclosingElement() instanceof TypeElement outer
                ? imported(outer)
                : type.getQualifiedName().toString();
    }

    private static String shortened(TypeMirror type) {
        return type.toString().replaceAll("\\b([a-z][a-z0-9]*\\.)+", "").replace(",", ", ");
    }
}
