package io.github.kafkak8s.chart.values.trees;

import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.provisioning.ApplicationRules;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Application.Use;
import io.github.kafkak8s.model.provisioning.ClientQuota;
import io.github.kafkak8s.model.unit.Size;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Applications as entries of the value {@code users}. */
public final class Users {
    /** The field for users outside Kubernetes, and the name of their listener. */
    public static final String EXTERNAL = "external";

    private static final String FULL_ACCESS = "fullAccess";
    private static final String SUBJECT = "subject";
    private static final String NAMESPACE = "namespace";
    private static final String QUOTA = "quota";
    private static final String PRODUCE_RATE = "produceRate";
    private static final String CONSUME_RATE = "consumeRate";
    private static final String REQUEST_PERCENT = "requestPercent";
    private static final String MUTATION_RATE = "mutationRate";
    private static final String SECRET = "secret";
    private static final String PASSWORD_SECRET = "passwordSecret";

    private Users() {}

    /** The applications of some entries. */
    public static Application[] of(List<?> trees) {
        return Trees.maps(trees).stream().map(Users::application).toArray(Application[]::new);
    }

    /** The schema of the list. */
    public static Map<String, Object> schema() {
        Map<String, Object> fields = Schemas.ordered(
                "name",
                Schemas.pattern(
                        "^(" + ApplicationRules.NAME + ")$",
                        "at most 63 lower-case letters, digits and \"-\", starting with a letter"));
        for (Use use : Use.values()) {
            Map<String, Object> name = use == Use.GROUPS || use == Use.TRANSACTIONAL_IDS
                    ? Schemas.pattern(
                            "^(" + ApplicationRules.OTHER + ")$",
                            "a name or a prefix of ASCII characters other than \",\"")
                    : Schemas.pattern(
                            "^(" + ApplicationRules.TOPIC + ")$", "the name of a topic, or a prefix such as orders-*");
            fields.put(use.toString(), Schemas.listOf(name));
        }
        fields.put(
                NAMESPACE,
                Schemas.pattern("^(" + NameRules.NAMESPACE + ")$", "at most 63 lower-case letters, digits and \"-\""));
        Map<String, Object> number = Schemas.integer(1, Integer.MAX_VALUE);
        fields.put(
                QUOTA,
                Schemas.closed(Schemas.ordered(
                        PRODUCE_RATE,
                        Schemas.BYTES,
                        CONSUME_RATE,
                        Schemas.BYTES,
                        REQUEST_PERCENT,
                        number,
                        MUTATION_RATE,
                        number)));
        fields.put(FULL_ACCESS, Schemas.FLAG);
        fields.put(EXTERNAL, Schemas.FLAG);
        fields.put(
                SUBJECT,
                Schemas.pattern(
                        "^" + Grammar.SUBJECT + "$",
                        "a certificate subject such as CN=shop,O=example, without spaces after commas"));
        fields.put(SECRET, Schemas.DNS_NAME);
        fields.put(PASSWORD_SECRET, Schemas.DNS_NAME);
        Map<String, Object> password = Schemas.never(
                "removed, because anyone who can read the release would see it. Use passwordSecret, or let the Job generate a password");
        password.put("doNotSuggest", true);
        fields.put("password", password);
        return Schemas.listOf(Schemas.closed(fields, "name"));
    }

    /** Settings to try. */
    public static List<List<Map<String, Object>>> probes() {
        return List.of(
                List.of(
                        Map.of("name", "probe-u", "produces", List.of("u-*"), PASSWORD_SECRET, "probe-password"),
                        Map.of("name", "probe-v", "consumes", List.of("*"), SECRET, "probe-secret"),
                        Map.of("name", "probe-w", "owns", List.of("w-*"), PASSWORD_SECRET, "other-password"),
                        Map.of("name", "probe-n", "owns", List.of("n"), NAMESPACE, "area-n")),
                List.of(Map.of("name", "probe-x", "owns", List.of("x"))),
                List.of(Map.of("name", "probe-y", "owns", List.of("y"), PASSWORD_SECRET, "third-password")),
                List.of(
                        Map.of("name", "probe-p", "owns", List.of("p"), NAMESPACE, "space-p", SECRET, "secret-of-p"),
                        Map.of("name", "probe-q", "owns", List.of("q"), NAMESPACE, "room-q", PASSWORD_SECRET, "of-q"),
                        Map.of("name", "probe-r", "owns", List.of("r"))),
                List.of(Map.of("name", "probe-z", "owns", List.of("z"), NAMESPACE, "place-z", PASSWORD_SECRET, "of-z")),
                List.of());
    }

    private static Application application(Map<String, Object> tree) {
        Map<Use, SortedSet<String>> uses = new EnumMap<>(Use.class);
        for (Use use : Use.values()) {
            if (tree.get(use.toString()) instanceof List<?> names && !names.isEmpty()) {
                uses.put(use, new TreeSet<>(names.stream().map(String::valueOf).toList()));
            }
        }
        return new Application(
                (String) tree.get("name"),
                Optional.of(EXTERNAL).filter(listener -> Boolean.TRUE.equals(tree.get(EXTERNAL))),
                uses,
                Optional.ofNullable((String) tree.get(SECRET)),
                Optional.ofNullable((String) tree.get(PASSWORD_SECRET)),
                Optional.ofNullable((String) tree.get(SUBJECT)),
                Optional.ofNullable((String) tree.get(NAMESPACE)),
                quota(Trees.textsAt(tree, QUOTA)),
                Optional.empty(),
                Boolean.TRUE.equals(tree.get(FULL_ACCESS)));
    }

    private static ClientQuota quota(Map<String, String> limits) {
        return new ClientQuota(
                Optional.ofNullable(limits.get(PRODUCE_RATE)).map(Size::of),
                Optional.ofNullable(limits.get(CONSUME_RATE)).map(Size::of),
                Optional.ofNullable(limits.get(REQUEST_PERCENT)).map(Integer::valueOf),
                Optional.ofNullable(limits.get(MUTATION_RATE)).map(Integer::valueOf));
    }
}
