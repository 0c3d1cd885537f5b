package io.github.kafkak8s.kafka;

import io.github.kafkak8s.products.ProductException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.stream.Stream;

/** Calls Kafka and other products by reflection. Tests cannot compile against them, because each version has its own class path. */
public final class Reflection {
    private Reflection() {}

    public static Class<?> type(String name) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(
                    name + " is not on the class path. Only Maven adds Kafka's jars; see CONTRIBUTING.md.", e);
        }
    }

    public static Object construct(String type, Object... arguments) {
        return run(() -> find(type(type).getConstructors(), arguments).newInstance(arguments));
    }

    public static Object callStatic(String type, String method, Object... arguments) {
        return call(type(type), null, method, arguments);
    }

    public static Object call(Object target, String method, Object... arguments) {
        return call(target.getClass(), target, method, arguments);
    }

    /** Calls a method through a public type, because the target's own class may not be public. */
    public static Object callAs(String type, Object target, String method, Object... arguments) {
        return call(type(type), target, method, arguments);
    }

    public static Object constant(String type, String field) {
        return run(() -> type(type).getField(field).get(null));
    }

    public static Object field(Object target, String field) {
        return run(() -> target.getClass().getField(field).get(target));
    }

    /** Whether the target has this private field, and the field is true. */
    static boolean isSet(Object target, String flag) {
        return Stream.of(target.getClass().getDeclaredFields())
                .filter(field -> field.getName().equals(flag))
                .anyMatch(field -> (Boolean) run(() -> {
                    field.setAccessible(true);
                    return field.get(target);
                }));
    }

    private static Object call(Class<?> type, Object target, String method, Object... arguments) {
        return run(() -> find(
                        Stream.of(type.getMethods())
                                .filter(candidate -> candidate.getName().equals(method))
                                .toArray(Method[]::new),
                        arguments)
                .invoke(target, arguments));
    }

    private static <T extends Executable> T find(T[] candidates, Object... arguments) {
        return Stream.of(candidates)
                .filter(candidate -> accepts(candidate.getParameterTypes(), arguments))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("none of these takes what is given: "
                        + Stream.of(candidates).toList()));
    }

    private static boolean accepts(Class<?>[] parameters, Object... arguments) {
        if (parameters.length != arguments.length) {
            return false;
        }
        for (int i = 0; i < parameters.length; i++) {
            if (arguments[i] != null && !boxed(parameters[i]).isInstance(arguments[i])) {
                return false;
            }
        }
        return true;
    }

    private static Class<?> boxed(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }

    private static Object run(Reflective call) {
        try {
            return call.run();
        } catch (InvocationTargetException e) {
            throw new ProductException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private interface Reflective {
        Object run() throws ReflectiveOperationException;
    }
}
