package io.github.kafkak8s.maven.definition;

import io.github.kafkak8s.decorate.DecoratedClusterDefinition;
import io.github.kafkak8s.decorate.Decorations;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.model.broker.WrongSettings;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Asks a user's class for its description. */
final class DefinitionCall {
    private DefinitionCall() {}

    /** Whether somebody wants this class to be rendered. */
    static boolean isDefinition(Class<?> type) {
        return KafkaClusterDefinition.class.isAssignableFrom(type)
                && !type.isInterface()
                && !type.isAnonymousClass()
                && !type.isLocalClass()
                && !Modifier.isAbstract(type.getModifiers());
    }

    /**
     * What the class describes.
     *
     * @param failures gets a report for each setting with a wrong value, which is left out
     */
    static Definition of(Class<?> type, List<DefinitionException> failures) throws DefinitionException {
        String name = type.getName();
        List<IllegalArgumentException> wrong = new ArrayList<>();
        try {
            if (!Modifier.isPublic(type.getModifiers())) {
                throw new NoSuchMethodException();
            }
            KafkaClusterDefinition definition =
                    (KafkaClusterDefinition) type.getConstructor().newInstance();
            KafkaCluster cluster = WrongSettings.collect(wrong, definition::define);
            if (cluster == null) {
                throw new DefinitionException(name + ".define() returned null. Return a KafkaCluster.");
            }
            return new Definition(
                    type, cluster, Target.of(definition), decorations(definition), new TreeMap<>(), List.of());
        } catch (NoSuchMethodException e) {
            throw new DefinitionException(name + " must be public and have a public constructor without parameters."
                    + " If it is only a base class, make it abstract.");
        } catch (InvocationTargetException e) {
            throw failed(name, e.getCause());
        } catch (DefinitionException e) {
            throw e;
        } catch (Throwable e) {
            // User code: an Error of its own, or a checked exception that another language does not declare.
            throw failed(name, e);
        } finally {
            wrong.forEach(setting -> failures.add(failed(name, setting)));
        }
    }

    private static Function<KafkaCluster, Decorations> decorations(KafkaClusterDefinition definition) {
        return definition instanceof DecoratedClusterDefinition decorated
                ? decorated::decorations
                : cluster -> Decorations.none();
    }

    private static DefinitionException failed(String name, Throwable cause) {
        String place = Stream.of(cause.getStackTrace())
                .filter(element -> element.getClassName().equals(name))
                .findFirst()
                .map(element -> " failed at line " + element.getLineNumber() + ": ")
                .orElse(" failed: ");
        return new DefinitionException(name + place + describe(cause), cause);
    }

    private static String describe(Throwable cause) {
        return cause instanceof IllegalArgumentException && cause.getMessage() != null
                ? cause.getMessage()
                : cause.toString();
    }
}
