package io.github.kafkak8s.maven.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.definitions.DefinitionException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each definition that cannot be used is named with its cause. */
class BrokenDefinitionsTest extends CompiledDefinitions {
    /** Whoever fixes one mistake must not meet the next one in the next build. */
    @Test
    void allThatFailAreNamedAndTheOthersFound() throws Exception {
        for (String name : List.of("First", "Second")) {
            compile(
                    name,
                    "public class " + name + " implements KafkaClusterDefinition { public KafkaCluster define() {\n"
                            + "throw new IllegalArgumentException(\"why\"); } }");
        }
        compile(
                "Third",
                "public class Third implements KafkaClusterDefinition { public KafkaCluster define()" + DEFINE + "}");
        List<DefinitionException> failures = new ArrayList<>();

        assertThat(finder(List.of()).find(failures))
                .extracting(Definition::title)
                .containsExactly("orders (Third)");
        assertThat(failures)
                .extracting(Throwable::getMessage)
                .containsExactly("com.acme.First failed at line 3: why", "com.acme.Second failed at line 3: why");
    }

    @Test
    void allWrongSettingsOfADefinitionAreNamed() throws Exception {
        compile("Wrong", """
                public class Wrong implements KafkaClusterDefinition {
                  public KafkaCluster define() {
                    return KafkaCluster.named("orders").brokers(Brokers.of(3).config(c -> c
                        .logCleanerThreads(0)
                        .numPartitions(-4)
                        .leaderImbalanceRatio(7)));
                  }
                }
                """);
        List<DefinitionException> failures = new ArrayList<>();

        assertThat(finder(List.of()).find(failures)).hasSize(1);

        assertThat(failures)
                .extracting(Throwable::getMessage)
                .containsExactly(
                        "com.acme.Wrong failed at line 5: config.logCleanerThreads: 0 is less than 1",
                        "com.acme.Wrong failed at line 6: config.numPartitions: -4 is less than 1",
                        "com.acme.Wrong failed at line 7: config.leaderImbalanceRatio: 7.0 is not between 0 and 1; for 10 percent, write"
                                + " 0.1");
    }

    /** Settings are collected; what ends the method must not hide them. */
    @Test
    void wrongSettingsAreNamedBesideWhatEndedTheMethod() throws Exception {
        compile("Mixed", """
                public class Mixed implements KafkaClusterDefinition {
                  public KafkaCluster define() {
                    Brokers brokers = Brokers.of(3).config(c -> c.logCleanerThreads(0).numPartitions(-4));
                    Size size = Size.of("10GB");
                    return KafkaCluster.named("orders").brokers(brokers);
                  }
                }
                """);
        List<DefinitionException> failures = new ArrayList<>();

        assertThat(finder(List.of()).find(failures)).isEmpty();

        assertThat(failures)
                .extracting(Throwable::getMessage)
                .satisfiesExactly(
                        first -> assertThat(first)
                                .isEqualTo(
                                        "com.acme.Mixed failed at line 4: config.logCleanerThreads: 0 is less than 1"),
                        second -> assertThat(second)
                                .isEqualTo("com.acme.Mixed failed at line 4: config.numPartitions: -4 is less than 1"),
                        last -> assertThat(last)
                                .startsWith("com.acme.Mixed failed at line 5: size: \"10GB\" is not a valid size"));
    }

    /** People know setters that change the object. */
    @Test
    void statementsThatChangeNothingAreRefused() throws Exception {
        compile("Setters", """
                public class Setters implements KafkaClusterDefinition {
                  public KafkaCluster define() {
                    KafkaCluster cluster = KafkaCluster.named("orders");
                    cluster.version(KafkaVersion.V3_9_1);
                    cluster = cluster.brokers(Brokers.of(3).config(c -> {
                      c.numPartitions(3);
                      return c.numPartitions(6);
                    }));
                    System.out.append(cluster.name());
                    return cluster;
                  }
                }
                """);
        List<DefinitionException> failures = new ArrayList<>();

        finder(List.of()).find(failures);

        String fix = " is not used, so this line has no effect. Chain the calls, or assign the result.";
        assertThat(failures)
                .extracting(Throwable::getMessage)
                .containsExactlyInAnyOrder(
                        "Setters.java:5: the result of KafkaCluster.version" + fix,
                        "Setters.java:7: the result of BrokerConfig.numPartitions" + fix);
    }

    /** The compiler erases the types that these methods return. */
    @Test
    void soAreThoseThatAddContainersAndDecorations() throws Exception {
        compile("Adders", """
                public class Adders implements KafkaClusterDefinition {
                  public KafkaCluster define() {
                    Brokers three = Brokers.of(3);
                    three.hostAlias("10.0.0.1", "x");
                    io.github.kafkak8s.decorate.Decorations.none().acceptUnrestricted();
                    return KafkaCluster.named("orders").brokers(three);
                  }
                }
                """);
        List<DefinitionException> failures = new ArrayList<>();

        finder(List.of()).find(failures);

        assertThat(failures)
                .extracting(Throwable::getMessage)
                .satisfiesExactlyInAnyOrder(
                        one -> assertThat(one).startsWith("Adders.java:5: the result of Brokers.hostAlias is not used"),
                        other -> assertThat(other)
                                .startsWith("Adders.java:6: the result of Decorations.acceptUnrestricted is not used"));
    }

    @Test
    void aLocalMistakeIsNamedWithItsLine() throws Exception {
        compile("Negative", """
                public class Negative implements KafkaClusterDefinition {
                  public KafkaCluster define() {
                    Size size = Size.gibibytes(-1);
                    return null;
                  }
                }
                """);

        refused()
                .hasMessage("com.acme.Negative failed at line 4: size: -1Gi; a size is at least 1 byte")
                .hasCauseInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void anExceptionIsNamedWithItsType() throws Exception {
        compile(
                "Broken",
                "public class Broken implements KafkaClusterDefinition { public KafkaCluster define() {\n"
                        + "throw new IllegalStateException(\"no region\"); } }");

        refused().hasMessage("com.acme.Broken failed at line 3: java.lang.IllegalStateException: no region");
    }

    @Test
    void anErrorIsNamedToo() throws Exception {
        compile(
                "Failing",
                "public class Failing implements KafkaClusterDefinition { public KafkaCluster define() {\n"
                        + "throw new AssertionError(\"no\"); } }");

        refused().hasMessage("com.acme.Failing failed at line 3: java.lang.AssertionError: no");
    }

    @Test
    void nullIsRefused() throws Exception {
        compile(
                "Empty",
                "public class Empty implements KafkaClusterDefinition { public KafkaCluster define() { return null; } }");

        refused().hasMessage("com.acme.Empty.define() returned null. Return a KafkaCluster.");
    }

    @Test
    void aClassThatCannotBeMadeIsNamed() throws Exception {
        String message = " must be public and have a public constructor without parameters."
                + " If it is only a base class, make it abstract.";
        compile(
                "Parameter",
                "public class Parameter implements KafkaClusterDefinition { public Parameter(int n) {}"
                        + " public KafkaCluster define()" + DEFINE + "}");
        refused().hasMessage("com.acme.Parameter" + message);

        Files.delete(folder.resolve("com/acme/Parameter.class"));
        compile(
                "Hidden",
                "class Hidden implements KafkaClusterDefinition { public KafkaCluster define()" + DEFINE + "}");
        refused().hasMessage("com.acme.Hidden" + message);
    }

    @Test
    void aConstructorThatThrowsIsNamed() throws Exception {
        compile(
                "Throwing",
                "public class Throwing implements KafkaClusterDefinition { public Throwing() {\n"
                        + "throw new IllegalArgumentException(\"why\"); }\n"
                        + "public KafkaCluster define()" + DEFINE + "}");

        refused().hasMessage("com.acme.Throwing failed at line 3: why");
    }

    @Test
    void aClassForANewerJavaIsNamedWithTheFix() throws Exception {
        compile(
                "Newer",
                "public class Newer implements KafkaClusterDefinition { public KafkaCluster define()" + DEFINE + "}");
        Path file = folder.resolve("com/acme/Newer.class");
        byte[] bytes = Files.readAllBytes(file);
        bytes[6] = 0;
        bytes[7] = 99;
        Files.write(file, bytes);

        int running = Runtime.version().feature();
        refused()
                .hasMessage("com.acme.Newer was compiled for Java 55, but Maven runs on Java " + running
                        + ". Run Maven on Java 55 or newer, or set maven.compiler.release to " + running + ".");
    }

    @Test
    void aClassWithAMissingDependencyIsNamed() throws Exception {
        compile(
                "Base",
                "public abstract class Base implements KafkaClusterDefinition { public KafkaCluster define()" + DEFINE
                        + "}");
        compile("Child", "public class Child extends Base {}");
        Files.delete(folder.resolve("com/acme/Base.class"));

        refused().hasMessage("com.acme.Child cannot be loaded: java.lang.NoClassDefFoundError: com/acme/Base");
    }
}
