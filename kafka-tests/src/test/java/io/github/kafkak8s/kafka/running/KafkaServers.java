package io.github.kafkak8s.kafka.running;

import io.github.kafkak8s.kafka.Reflection;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;

/** Kafka's servers, of the version on the class path. */
final class KafkaServers {
    private static final String SERVER = "kafka.server.";
    private static final String UTILS = "org.apache.kafka.common.utils.";

    private KafkaServers() {}

    /** Creates a server without starting it. */
    static Object of(Map<String, String> settings) {
        Properties properties = new Properties();
        properties.putAll(settings);
        Object config = Reflection.callStatic(SERVER + "KafkaConfig", "fromProps", properties);
        Object time = Reflection.constant(UTILS + "Time", "SYSTEM");
        if (settings.containsKey("process.roles")) {
            return Reflection.construct(SERVER + "KafkaRaftServer", config, time);
        }
        Object noPrefix = Reflection.callStatic(SERVER + "KafkaServer", "$lessinit$greater$default$3");
        return Reflection.construct(SERVER + "KafkaServer", config, time, noPrefix, false);
    }

    /** Makes servers report an exit and throw, instead of ending the JVM. */
    static void keepRunning(Consumer<String> ends) {
        String exit = exit();
        Class<?> type = Reflection.type(exit + "$Procedure");
        Object procedure =
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, how) -> {
                    String message = "a server ends with exit code " + how[0];
                    ends.accept(message);
                    throw new IllegalStateException(message);
                });
        Reflection.callStatic(exit, "setExitProcedure", procedure);
        Reflection.callStatic(exit, "setHaltProcedure", procedure);
    }

    /** The name of Kafka's Exit class, which Kafka 4.4 has in another package. */
    private static String exit() {
        String older = UTILS + "Exit";
        return KafkaServers.class.getResource("/" + older.replace('.', '/') + ".class") == null
                ? UTILS + "internals.Exit"
                : older;
    }
}
