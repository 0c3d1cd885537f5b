package io.github.kafkak8s.records;

import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The method behind a reference such as {@code Brokers::count}. The compiler checks a reference, unlike a name in a
 * string.
 *
 * @param type the type that declares the method
 * @param name the method's name
 */
public record MethodReference(Class<?> type, String name) {
    private static final Map<Class<?>, MethodReference> KNOWN = new ConcurrentHashMap<>();

    /**
     * Returns the method behind a reference.
     *
     * @param reference must have a serializable type, because Java reveals the method only for such references
     */
    public static MethodReference of(Serializable reference) {
        // Each reference in the source has a class of its own.
        return KNOWN.computeIfAbsent(reference.getClass(), type -> find(reference, type));
    }

    /** Calls the private method that all serializable references have, see {@link SerializedLambda}. */
    private static MethodReference find(Serializable reference, Class<?> type) {
        try {
            Method describe = type.getDeclaredMethod("writeReplace");
            describe.setAccessible(true);
            SerializedLambda found = (SerializedLambda) describe.invoke(reference);
            String owner = found.getImplClass().replace('/', '.');
            return new MethodReference(Class.forName(owner, false, type.getClassLoader()), found.getImplMethodName());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("Not a method reference: " + reference, e);
        }
    }
}
