package io.github.kafkak8s;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.github.kafkak8s.config.ProgramJar;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Which packages of the library may use which others, and which other libraries. */
@AnalyzeClasses(
        packages = "io.github.kafkak8s",
        importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.WithoutPodPrograms.class})
class ArchitectureTest {
    /** The build keeps the programs for pods apart: the core cannot compile against them, and they cannot compile against the core. */
    static final class WithoutPodPrograms implements ImportOption {
        @Override
        public boolean includes(Location location) {
            Stream<String> programs =
                    Stream.of(ProgramJar.values()).map(program -> program.file().replace(".jar", ""));
            return Stream.concat(programs, Stream.of("admin"))
                    .noneMatch(name -> location.contains("/kafkak8s/" + name + "/"));
        }
    }

    private static final String ROOT = "io.github.kafkak8s";

    /** Each line has a package, and then the packages that it may use. These must be above it. */
    private static final String PACKAGES = """
            records
            text
            model            records text
            layout           model
            facts            layout
            rewrite          records model layout
            yaml
            config.versions  model
            config           text model layout facts config.versions
            scripts          text model layout config
            containers       text model layout config scripts
            check            records model layout rewrite config scripts containers yaml config.versions
            resources        text model layout config scripts containers yaml
            decorate         model layout check resources yaml
            options          records model layout config yaml
            pages            records text model layout config scripts containers check resources yaml config.versions options
            manifests        model layout config check resources pages yaml
            changes          records model layout facts check yaml config.versions
            chart.template   yaml
            chart.discovery  chart.template
            chart.values     records model layout rewrite config scripts containers check resources yaml chart.discovery chart.template
            chart.switches   records model layout rewrite config scripts containers resources yaml check chart.template chart.discovery chart.values
            chart.frame      text model layout facts config scripts containers check resources yaml chart.discovery chart.values chart.switches config.versions changes
            chart            records model layout rewrite config scripts containers resources yaml chart.template chart.discovery chart.values chart.switches chart.frame
            plan             records model layout facts check yaml changes options
            takeover         records text model layout config scripts containers check resources yaml
            output           model layout
            definitions      model layout rewrite check resources decorate options pages manifests changes chart
            folders          model changes output definitions
            goals            records options model layout yaml check changes chart plan output definitions folders
            project          records model check chart plan output definitions folders goals
            """;

    @ArchTest
    static void packagesUseOnlyWhatTheirLineLists(JavaClasses classes) {
        Map<String, List<String>> described = new LinkedHashMap<>();
        for (String line : PACKAGES.lines().toList()) {
            List<String> names = List.of(line.split(" +", -1));
            List<String> used = names.subList(1, names.size());
            assertThat(used).as("packages above %s", names.get(0)).allMatch(described::containsKey);
            described.put(names.get(0), used);
        }
        Map<String, Set<String>> found = new TreeMap<>();
        for (JavaClass type : classes) {
            String user = packageOf(type, described.keySet());
            Set<String> used = found.computeIfAbsent(user, name -> new TreeSet<>());
            type.getDirectDependenciesFromSelf().stream()
                    .map(Dependency::getTargetClass)
                    .filter(resideInAPackage(ROOT + ".."))
                    .map(target -> packageOf(target, described.keySet()))
                    .filter(name -> !name.equals(user))
                    // Generator is in the root package.
                    .filter(name -> !(name.isEmpty() && user.equals("definitions")))
                    .forEach(used::add);
        }
        found.remove("");

        assertThat(found)
                .containsOnlyKeys(described.keySet())
                .allSatisfy((name, used) -> assertThat(used).as(name).isSubsetOf(described.get(name)));
    }

    /** The package in the table that contains a class. One that the table lacks has its own name; that of the root is empty. */
    private static String packageOf(JavaClass type, Set<String> packages) {
        String name = type.getPackageName().substring(ROOT.length()).replaceFirst("^[.]", "");
        return packages.stream()
                .filter(known -> (name + ".").startsWith(known + "."))
                .max(Comparator.comparingInt(String::length))
                .orElse(name);
    }

    @ArchTest
    static final ArchRule MODEL_KNOWS_ONLY_THE_JDK = classes()
            .that()
            .resideInAPackage(ROOT + ".model..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("java..", ROOT + ".model..", ROOT + ".records..", ROOT + ".text");

    @ArchTest
    static final ArchRule ONLY_ONE_ROOM_KNOWS_DEKORATE = noClasses()
            .that()
            .resideOutsideOfPackage(ROOT + ".decorate.dekorate")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.dekorate..", ROOT + ".decorate.dekorate");

    @ArchTest
    static final ArchRule DISCOVERY_KNOWS_NO_KUBERNETES = noClasses()
            .that()
            .resideInAnyPackage(ROOT + ".chart.discovery", ROOT + ".chart.template")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.fabric8..");

    @ArchTest
    static final ArchRule ONLY_THE_FRAME_KNOWS_JINJAVA = noClasses()
            .that()
            .doNotHaveFullyQualifiedName(ROOT + ".chart.frame.ChartFrame")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.hubspot..");

    @ArchTest
    static final ArchRule SOURCES_COME_FROM_DESCRIPTIONS_ONLY =
            room("takeover.java", "model", "records", "text", "takeover.java");

    @ArchTest
    static final ArchRule ONLY_YAML_KNOWS_JACKSON = noClasses()
            .that()
            .resideOutsideOfPackage(ROOT + ".yaml")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.fasterxml.jackson..");

    @ArchTest
    static final ArchRule RENDERING_TOUCHES_NO_FILES = noClasses()
            .that()
            .resideOutsideOfPackages(ROOT + ".output", ROOT + ".folders", ROOT + ".goals", ROOT + ".project")
            .should()
            .dependOnClassesThat(resideInAnyPackage("java.nio.file..")
                    .or(DescribedPredicate.describe(
                            "files of java.io",
                            type -> type.getName().matches("java\\.io\\.(Random)?(Access)?File.*"))));

    /** What {@code package-info} of the root promises to keep; types of other libraries aside. */
    static final DescribedPredicate<JavaClass> API = DescribedPredicate.describe("API", named -> {
        String type = named.getBaseComponentType().getName();
        return !type.startsWith(ROOT + ".")
                || type.matches(Pattern.quote(ROOT) + "\\.([A-Z]|model\\.|project\\.).*")
                || Set.of(
                                "chart.ChartInfo",
                                "check.InvalidClusterException",
                                "check.Problem",
                                "decorate.DecoratedClusterDefinition",
                                "decorate.Decoration",
                                "decorate.Decorations",
                                "decorate.dekorate.DekorateDecorators")
                        .contains(type.substring(ROOT.length() + 1));
    });

    @ArchTest
    static final ArchRule API_SPEAKS_OF_API_ONLY = methods()
            .that()
            .arePublic()
            .and()
            .areDeclaredInClassesThat(API.and(resideInAPackage(ROOT + "..")))
            .should()
            .haveRawReturnType(API)
            .andShould()
            .haveRawParameterTypes(
                    DescribedPredicate.describe("API", types -> types.stream().allMatch(API)));

    /** The model has one cycle, through {@code ClusterUse}. Its packages are public API, so its classes cannot move. */
    @ArchTest
    static void noPackageIsInACycle(JavaClasses classes) {
        assertThat(PackageCycles.of(classes.that(not(resideInAPackage(ROOT + ".model..")))))
                .isEmpty();
    }

    private static ArchRule room(String name, String... known) {
        String[] packages = new String[known.length];
        for (int i = 0; i < known.length; i++) {
            packages[i] = ROOT + "." + known[i] + "..";
        }
        return noClasses()
                .that()
                .resideInAPackage(ROOT + "." + name + "..")
                .should()
                .dependOnClassesThat(resideInAPackage(ROOT + "..").and(not(resideInAnyPackage(packages))));
    }
}
