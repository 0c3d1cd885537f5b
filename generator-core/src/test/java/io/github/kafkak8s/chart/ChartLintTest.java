package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Helm's linter has nothing to say, and templates depend on nothing but values, release and chart. */
class ChartLintTest {
    private static final Pattern ACTION =
            Pattern.compile("\\{\\{((?:\"(?:[^\"\\\\]|\\\\.)*+\"|`[^`]*+`|[^\"`])*?)}}", Pattern.DOTALL);
    private static final Pattern TEXT = Pattern.compile("\"(\\\\.|[^\"\\\\])*\"|`[^`]*`|/\\*.*?\\*/", Pattern.DOTALL);
    private static final Pattern WORD = Pattern.compile("(?<![.$A-Za-z])[a-z][A-Za-z0-9]*");
    /** Everything else wants a second look: tpl, lookup, randAlpha, genCA, now, env, … make a chart's output differ. */
    private static final Set<String> ALLOWED = Set.of(
            "add",
            "add1",
            "and",
            "append",
            "b64enc",
            "base",
            "break",
            "ceil",
            "clean",
            "compact",
            "concat",
            "contains",
            "deepCopy",
            "deepEqual",
            "default",
            "define",
            "dict",
            "dig",
            "div",
            "else",
            "empty",
            "end",
            "eq",
            "fail",
            "false",
            "first",
            "float64",
            "floor",
            "fromYaml",
            "ge",
            "get",
            "gt",
            "has",
            "hasKey",
            "hasPrefix",
            "hasSuffix",
            "if",
            "include",
            "index",
            "initial",
            "int",
            "int64",
            "join",
            "kebabcase",
            "keys",
            "kindIs",
            "kindOf",
            "last",
            "le",
            "len",
            "list",
            "lower",
            "lt",
            "max",
            "merge",
            "min",
            "mul",
            "mulf",
            "mustFromJson",
            "ne",
            "nil",
            "nindent",
            "nospace",
            "not",
            "omit",
            "or",
            "pick",
            "print",
            "printf",
            "quote",
            "range",
            "regexFind",
            "regexFindAll",
            "regexMatch",
            "regexQuoteMeta",
            "regexReplaceAll",
            "regexReplaceAllLiteral",
            "replace",
            "required",
            "rest",
            "reverse",
            "semverCompare",
            "set",
            "sha256sum",
            "slice",
            "sortAlpha",
            "splitList",
            "splitn",
            "sub",
            "substr",
            "ternary",
            "toJson",
            "toString",
            "toStrings",
            "toYaml",
            "trim",
            "trimAll",
            "trimPrefix",
            "trimSuffix",
            "true",
            "trunc",
            "uniq",
            "unset",
            "until",
            "upper",
            "untilStep",
            "values",
            "with",
            "without");

    /** They compare an upgrade with what runs, and may stop Helm. No rendered object depends on them. */
    private static final Set<String> COMPARISONS = Set.of("templates/_running.tpl", "templates/_upgrade.tpl");

    @TempDir
    Path folder;

    static Set<String> bases() {
        return TriedBases.names();
    }

    @ParameterizedTest
    @MethodSource("bases")
    void theLinterIsSilent(String base) throws IOException {
        assertThat(HelmRun.lint(ChartFolder.of(base, folder).path())).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("bases")
    void onlyHarmlessFunctionsAreUsed(String base) {
        Set<String> rendering = new TreeSet<>();
        ChartFolder.files(base).forEach((name, text) -> {
            assertThat(text)
                    .as("order of keys")
                    .doesNotContainPattern("(?<![$])keys [$.][\\w.$]*(?! \\| sortAlpha)[ )]");
            if (name.startsWith("templates/") && !COMPARISONS.contains(name)) {
                rendering.addAll(functions(text));
            }
        });
        Set<String> comparing =
                functions(COMPARISONS.stream().map(ChartFolder.files(base)::get).collect(Collectors.joining()));

        assertThat(rendering).contains("include", "quote").isSubsetOf(ALLOWED);
        assertThat(comparing.remove("lookup")).isTrue();
        assertThat(comparing).isSubsetOf(ALLOWED);
    }

    @ParameterizedTest
    @MethodSource("bases")
    void onlyTheChecksCompare(String base) {
        Pattern comparing = Pattern.compile(
                "include \"kafka-k8s[.]" + ChartBases.all().get(base).name() + "[.](upgrade|running)\"");

        assertThat(ChartFolder.files(base).entrySet().stream()
                        .filter(file -> !COMPARISONS.contains(file.getKey()))
                        .filter(file -> comparing.matcher(file.getValue()).find())
                        .map(Map.Entry::getKey))
                .containsExactly("templates/checks.yaml");
    }

    private static Set<String> functions(String template) {
        Set<String> functions = new TreeSet<>();
        Matcher action = ACTION.matcher(template);
        while (action.find()) {
            Matcher word = WORD.matcher(TEXT.matcher(action.group(1)).replaceAll("\"\""));
            while (word.find()) {
                functions.add(word.group());
            }
        }
        return functions;
    }
}
