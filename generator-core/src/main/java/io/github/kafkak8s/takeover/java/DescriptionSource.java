package io.github.kafkak8s.takeover.java;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import java.util.Set;
import java.util.TreeSet;

/** A class that returns a description, and says only what differs from the defaults. */
public final class DescriptionSource {
    private DescriptionSource() {}

    /**
     * The text of the class.
     *
     * @param environment of the definition: letters, digits and {@code -}; empty for none
     * @param about one sentence, without texts of the input
     */
    public static String of(
            JavaExpression<KafkaCluster> cluster,
            String packageName,
            String className,
            String environment,
            String about) {
        Set<String> imports = new TreeSet<>(cluster.code().imports());
        imports.add(KafkaClusterDefinition.class.getName());
        StringBuilder text = new StringBuilder(packageName.isEmpty() ? "" : "package " + packageName + ";\n\n");
        imports.forEach(name -> text.append("import ").append(name).append(";\n"));
        return text.append("""

                /** %s */
                public final class %s implements KafkaClusterDefinition {
                    @Override
                    public KafkaCluster define() {
                        return %s;
                    }
                %s}
                """.formatted(about, className, cluster.code().text("        "), environment(environment)))
                .toString();
    }

    private static String environment(String name) {
        return name.isEmpty() ? "" : """

                    @Override
                    public String environment() {
                        return "%s";
                    }
                """.formatted(name);
    }
}
