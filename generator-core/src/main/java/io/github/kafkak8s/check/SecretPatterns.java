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
     * The name of a secret. One that goes on, such as {@code password.file} or {@code TOKEN_PATH}, says only where it is. JSON
     * schemas know no flag for upper and lower case.
     */
    public static final String NAME = anyCase(WORDS) + "$";

    /**
     * A text that gives such a name a value, as a property, in YAML or JSON, or as an option of a command; or has a password
     * in an address, a private key, a login of HTTP, or a token as AWS, GitHub and OAuth make them. A reference with a {@code $}
     * is no value, nor is what agents fill in: <code>{{ .Data.password }}</code> or {@code %%env_PASSWORD%%}.
     */
    public static final String TEXT =
            "(?i)" + WORDS + "( *= *|[\"']? *: +|[\"'] *: *)[\"']?([^$\"' ;,&*/{%]|[{][^{]|%[^%])"
                    + "|(^| )--?[a-z0-9.-]*" + WORDS + " +[\"']?[^$\"' -]"
                    + "|://[^/ :@]*:[^$/ @][^/ @]*@|-----BEGIN [A-Z ]*PRIVATE KEY"
                    + "|authorization[\"']? *[:=] *[\"']?(basic|bearer) +[a-z0-9]"
                    + "|\\b(AKIA[0-9A-Z]{16}|gh[opsu]_[0-9a-z]{36}|eyJ[0-9a-z_-]{8,}[.]eyJ[0-9a-z_-]{8,})";

    /** What a variable may have all the same: nothing, a switch, a reference to another variable, or a file. */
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

    /** Whether a value has a secret in it, as {@code -Djavax.net.ssl.trustStorePassword=x} does. */
    public static boolean isIn(String text) {
        return IN_TEXT.matcher(text).find();
    }

    /** Whether a variable has a secret. */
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
