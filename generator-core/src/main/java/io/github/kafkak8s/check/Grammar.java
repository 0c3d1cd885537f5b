package io.github.kafkak8s.check;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Regular expressions that rules and a chart's schema share, so that the two cannot disagree. Without anchors and look-around,
 * which the regular expressions of Go do not have.
 */
public final class Grammar {
    /** The name of a label or annotation without its prefix, and a label's value. */
    public static final String LABEL_NAME = "[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?";

    /** A DNS subdomain, except for its length. */
    public static final String SUBDOMAIN = "[a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*";

    /** A name that DNS resolves, which an address is not: its last part begins with a letter. */
    public static final String HOST = "([a-z0-9]([a-z0-9-]*[a-z0-9])?\\.)*[a-z]([a-z0-9-]*[a-z0-9])?";

    /** The name of an environment variable. */
    public static final String VARIABLE = "[A-Za-z_][A-Za-z0-9_]*";

    /** A key of a ConfigMap or Secret, which becomes the name of a file. It is not {@code .}, and does not start with {@code ..}. */
    public static final String DATA_KEY = "([A-Za-z0-9_-][A-Za-z0-9._-]{0,252}|\\.[A-Za-z0-9_-][A-Za-z0-9._-]{0,251})";

    private static final String ATTRIBUTE =
            "(CN|OU|O|L|ST|C|DC|UID|STREET)=[A-Za-z0-9*._@-]([A-Za-z0-9 *._@-]*[A-Za-z0-9*._@-])?";

    /** A certificate subject that needs no escapes. */
    public static final String SUBJECT = ATTRIBUTE + "(," + ATTRIBUTE + ")*";

    private static final String BYTE = "(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])";

    /** An IPv4 address without leading zeros. */
    public static final String IPV4 = BYTE + "(\\." + BYTE + "){3}";

    private static final String GROUP = "[0-9A-Fa-f]{1,4}";

    /** An IPv6 address: eight groups, or fewer around {@code ::}, which stands for zeros. */
    public static final String IPV6 = "((" + GROUP + ":){7}" + GROUP + "|(" + GROUP + ":){1,7}:|:(:" + GROUP + "){1,7}"
            + IntStream.rangeClosed(1, 6)
                    .mapToObj(before -> "|(" + GROUP + ":){" + before + "}(:" + GROUP + "){1," + (7 - before) + "}")
                    .collect(Collectors.joining())
            + ")";

    private static final Pattern ADDRESS = Pattern.compile(IPV4 + "|" + IPV6 + "|::");

    private Grammar() {}

    /** Whether a text is an IPv4 or IPv6 address. */
    public static boolean isAddress(String text) {
        return ADDRESS.matcher(text).matches();
    }
}
