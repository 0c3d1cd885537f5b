package io.github.kafkak8s.check;

import io.github.kafkak8s.records.Masking;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Regular expressions that find secrets in broker settings, environment variables and system properties. The schemas of a chart
 * contain them, too.
 */
public final class SecretPatterns {
    private static final String WORDS = Masking.WORDS;

    /**
     * Matches a name that ends in a word for a secret. A longer name, such as {@code password.file} or {@code TOKEN_PATH}, only locates the
     * secret. The pattern spells out both cases, because JSON Schema has no flag to ignore case.
     */
    public static final String NAME = anyCase(WORDS) + "$";

    /**
     * Matches a text that assigns a value to a secret's name: as a property, in YAML or JSON, or as a command-line option. It also matches
     * a password in a URL, a private key, an HTTP Authorization header, and AWS, GitHub and OAuth tokens. A reference with a {@code $} does
     * not count as a value, nor does a placeholder that an agent fills in, such as <code>{{ .Data.password }}</code> or {@code
     * %%env_PASSWORD%%}.
     */
    public static final String TEXT =
            "(?i)" + WORDS + "( *= *|[\"']? *: +|[\"'] *: *)[\"']?([^$\"' ;,&*/{%]|[{][^{]|%[^%])"
                    + "|(^| )--?[a-z0-9.-]*" + WORDS + " +[\"']?[^$\"' -]"
                    + "|://[^/ :@]*:[^$/ @][^/ @]*@|-----BEGIN [A-Z ]*PRIVATE KEY"
                    + "|authorization[\"']? *[:=] *[\"']?(basic|bearer) +[a-z0-9]"
                    + "|\\b(AKIA[0-9A-Z]{16}|gh[opsu]_[0-9a-z]{36}|eyJ[0-9a-z_-]{8,}[.]eyJ[0-9a-z_-]{8,})";

    /**
     * Matches the values allowed in a variable with a secret's name: an empty value, a flag, a reference to another variable, or a path.
     */
    public static final String HARMLESS =
            "^(" + anyCase("true|false|yes|no|on|off") + "|[01]|\\$\\([A-Za-z_][A-Za-z0-9_]*\\)"
                    + "|/(app|config|credentials|data|etc|home|mnt|opt|run|secrets?|srv|tmp|usr|var|vault)(/[A-Za-z0-9_.@-]+)+)?$";

    private static final Pattern IS_HARMLESS = Pattern.compile(HARMLESS);
    private static final Pattern IN_NAME = Pattern.compile(NAME);
    private static final Pattern IN_TEXT = Pattern.compile(TEXT);

    private SecretPatterns() {}

    /** Whether the value of a setting, variable or property of this name is a secret. */
    public static boolean isName(String name) {
        return IN_NAME.matcher(name).find();
    }

    /** Whether a text contains a secret, as {@code -Djavax.net.ssl.trustStorePassword=x} does. */
    public static boolean isIn(String text) {
        return IN_TEXT.matcher(text).find();
    }

    /** Whether an environment variable contains a secret. */
    public static boolean isVariable(String name, String value) {
        return isIn(value)
                || (isName(name) && !IS_HARMLESS.matcher(value.strip()).find());
    }

    private static String anyCase(String words) {
        return Pattern.compile("[a-z]")
                .matcher(words)
                .replaceAll(letter -> "[" + letter.group().toUpperCase(Locale.ROOT) + letter.group() + "]");
    }
}
