package io.github.kafkak8s.maven.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.definitions.Definition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Definitions are found wherever a user may write them, and see nothing of the plugin but its types. */
class DefinitionFinderTest extends CompiledDefinitions {
    @Test
    void findsClassesThatImplementOrInheritSortedByName() throws Exception {
        compile(
                "Zeta",
                "public class Zeta implements KafkaClusterDefinition { public KafkaCluster define()" + DEFINE + "}");
        compile(
                "Base",
                "public abstract class Base implements KafkaClusterDefinition { public KafkaCluster define()" + DEFINE
                        + "}");
        compile("Alpha", "public class Alpha extends Base {}");
        compile(
                "Outer",
                "public class Outer { public static class Inner extends Base {} interface Not extends KafkaClusterDefinition {} }");

        assertThat(find())
                .extracting(Definition::title)
                .containsExactly("orders (Alpha)", "orders (Inner)", "orders (Zeta)");
    }

    @Test
    void namedClassesAreUsedInsteadOfSearching() throws Exception {
        compile(
                "One",
                "public class One implements KafkaClusterDefinition { public KafkaCluster define()" + DEFINE + "}");
        compile(
                "Two",
                "public class Two implements KafkaClusterDefinition { public KafkaCluster define()" + DEFINE + "}");

        assertThat(find(finder(List.of(" com.acme.Two ", "", "com.acme.Two"))))
                .extracting(definition -> definition.type().getSimpleName())
                .containsExactly("Two");
        assertThatThrownBy(() -> find(finder(List.of("com.acme.Three"))))
                .hasMessage("com.acme.Three is not on the module's class path.");
        assertThatThrownBy(() -> find(finder(List.of("java.lang.String"))))
                .hasMessage("java.lang.String is not a public, concrete class that implements"
                        + " io.github.kafkak8s.model.KafkaClusterDefinition.");
    }

    @Test
    void aNameThatCannotBeIsShownOnOneShortLine() throws Exception {
        compile(
                "Long",
                "public class Long implements KafkaClusterDefinition { public KafkaCluster define() {"
                        + " return KafkaCluster.named(\"a\\n\" + \"b\".repeat(1000)); } }");

        assertThat(find()).extracting(Definition::title).containsExactly("a?" + "b".repeat(98) + "… (Long)");
    }

    @Test
    void anEnvironmentIsAFolderOfItsOwn() throws Exception {
        String source = "public class %s implements KafkaClusterDefinition { public KafkaCluster define()" + DEFINE
                + "public String environment() { return \"%s\"; } }";
        compile("Production", source.formatted("Production", "production"));
        assertThat(find()).extracting(Definition::title).containsExactly("production/orders (Production)");

        compile("Outside", source.formatted("Outside", "../x"));
        refused()
                .hasMessage(
                        "com.acme.Outside failed: environment(): \"../x\" is not a valid folder name. Use letters, digits,"
                                + " \"-\" and \"_\", e.g. \"production\".");
    }

    @Test
    void aFolderWithoutDefinitionsOrWithoutClassesHasNone() throws Exception {
        assertThat(find()).isEmpty();
        compile("Other", "public class Other {}");
        assertThat(find()).isEmpty();
        assertThat(find(new DefinitionFinder(folder.resolve("missing"), List.of(), List.of())))
                .isEmpty();
    }

    @Test
    void classesOfOtherReleasesAndAnonymousOnesAreNoDefinitions() throws Exception {
        compile("Helper", """
                public class Helper {
                  static final KafkaClusterDefinition ANONYMOUS = new KafkaClusterDefinition() {
                    public KafkaCluster define() { return null; }
                  };
                }
                """);
        Path versions = Files.createDirectories(folder.resolve("META-INF/versions/21/com/acme"));
        Files.copy(folder.resolve("com/acme/Helper.class"), versions.resolve("Helper.class"));

        assertThat(find()).isEmpty();
    }

    @Test
    void userClassesSeeTheDescriptionsTypesAndNothingElseOfThePlugin() throws Exception {
        compile("Curious", """
                public class Curious implements KafkaClusterDefinition {
                  public KafkaCluster define() {
                    try {
                      Class.forName("io.github.kafkak8s.Generator");
                      return KafkaCluster.named("leak");
                    } catch (ClassNotFoundException e) {
                      return KafkaCluster.named("isolated");
                    }
                  }
                }
                """);

        assertThat(find()).extracting(definition -> definition.cluster().name()).containsExactly("isolated");
    }

    /** Lambdas of user code load their classes when they run. */
    @Test
    void decorationsShareTheTypesOfKubernetesObjectsAndRunAfterTheSearch() throws Exception {
        compile("Decorated", """
                import io.fabric8.kubernetes.api.model.apps.StatefulSet;
                import io.github.kafkak8s.decorate.*;
                public class Decorated implements DecoratedClusterDefinition {
                  public KafkaCluster define() { return KafkaCluster.named("orders"); }
                  public Decorations decorations(KafkaCluster cluster) {
                    return Decorations.none().each(StatefulSet.class, set -> new Owner().of(set));
                  }
                  static class Owner {
                    void of(StatefulSet set) { set.getMetadata().getAnnotations().put("example.com/owner", "me"); }
                  }
                }
                """);

        try (DefinitionFinder finder = finder(List.of())) {
            assertThat(find(finder))
                    .singleElement()
                    .satisfies(definition -> assertThat(
                                    definition.manifests(List.of()).values())
                            .anyMatch(manifest -> manifest.contains("    example.com/owner: me\n")));
        }
    }

    @Test
    void dekorateIsNoneOfThePluginsClasses() {
        assertThatThrownBy(() -> Class.forName("io.dekorate.kubernetes.decorator.Decorator"))
                .isInstanceOf(ClassNotFoundException.class);
        assertThatThrownBy(() -> new ApiClassLoader(getClass().getClassLoader())
                        .loadClass("io.github.kafkak8s.decorate.dekorate.DekorateDecorators"))
                .isInstanceOf(ClassNotFoundException.class);
    }
}
