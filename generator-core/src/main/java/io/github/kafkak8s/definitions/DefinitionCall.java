package io.github.kafkak8s.definitions;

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
import java.util.concurrent.Callable;
import java.util.function.Function;

/** Asks a user's class for its description. */
public final class DefinitionCall {
    private DefinitionCall() {}

    /** Whether somebody wants this class to be rendered. */
    public static boolean isDefinition(Class<?> type) {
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
    public static Definition of(Class<?> type, List<DefinitionException> failures) throws DefinitionException {
        return of(type, failures, () -> {
            if (!Modifier.isPublic(type.getModifiers())) {
                throw new NoSuchMethodException();
            }
            return (KafkaClusterDefinition) type.getConstructor().newInstance();
        });
    }

    /** The same for a definition that build code has created. */
    public static Definition of(KafkaClusterDefinition definition, List<DefinitionException> failures)
            throws DefinitionException {
        Class<?> type = definition.getClass();
        // The name of a lambda's class differs between JVMs, and the inventory records the name.
        return of(type.isHidden() ? type.getNestHost() : type, failures, () -> definition);
    }

    private static Definition of(
            Class<?> type, List<DefinitionException> failures, Callable<KafkaClusterDefinition> instance)
            throws DefinitionException {
        String name = type.getName();
        List<IllegalArgumentException> wrong = new ArrayList<>();
        try {
            KafkaClusterDefinition definition = instance.call();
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
                : Definition.UNDECORATED;
    }

    private static DefinitionException failed(String name, Throwable cause) {
        List<StackTraceElement> stack = List.of(cause.getStackTrace());
        // Several environments can share the line that gave the model a wrong value. With its own class, they report it
        // once.
        boolean isOfModel = !stack.isEmpty() && isModel(stack.get(0));
        String place = stack.stream()
                .filter(element -> isOfModel
                        ? !isModel(element) && element.getModuleName() == null
                        : element.getClassName().equals(name))
                .findFirst()
                .map(element -> element.getClassName() + " failed at line " + element.getLineNumber() + ": ")
                .orElse(name + " failed: ");
        return new DefinitionException(place + describe(cause), cause);
    }

    private static boolean isModel(StackTraceElement element) {
        return element.getClassName().matches("io[.]github[.]kafkak8s[.](model|records)[.].*");
    }

    private static String describe(Throwable cause) {
        return cause instanceof IllegalArgumentException && cause.getMessage() != null
                ? cause.getMessage()
                : cause.toString();
    }
}
