package io.github.kafkak8s.records;

import java.util.List;
import java.util.regex.Pattern;

/** Hides secrets in messages, which end up in build logs. */
public final class Masking {
    /** A regular expression for the last words in the name of a secret. */
    public static final String WORDS = "(pass(word|wd|phrase)|secret|token|credentials?([._-]?json)?"
            + "|jaas[._-]?config|connection[._-]?string|auth[._-]?user[._-]?info"
            + "|(access|account|api|encryption|license|master|private|secret|shared|signing)[._-]?key"
            + "|(^|[._-]|db|pg|admin|root|user)pass|[._-](pw|pwd))([._-]?[0-9]+)?";

    /** A port before a path, an image's version before its digest, and a certificate's subject are not passwords. */
    private static final String NO_PASSWORD = "(?!//|[0-9]+/|v?[0-9]+[.][0-9]|[A-Z]+=)";

    /** The first group of each pattern stays, and the rest of the match is the secret. */
    private static final List<Pattern> SECRETS = List.of(
            Pattern.compile("(-----BEGIN [A-Z ]*PRIVATE KEY-----)[^\"\\]]+"),
            Pattern.compile("((?:://|\"(?!User:))[^\\s\"/:@]*:)" + NO_PASSWORD + "[^\\s\"]+(?=@(?!sha[0-9]))"),
            Pattern.compile("(?i)(" + WORDS + "=)(?!\\$[({])(\"[^\\s\"]+\"|[^\\s\"]*[^\\s\"\\]])"),
            Pattern.compile("(?i)((" + WORDS + "|\"auth)\" *: *\")[^\"]+"),
            // The users of a JAAS entry for PLAIN.
            Pattern.compile("(\\buser_[^\\s=]+=\\\\?\")(?!\\$[({])[^\"\\\\]+"),
            // JSON in Base64, such as a token or the content of a pull secret.
            Pattern.compile("\\b(eyJ)[A-Za-z0-9_.+/=-]{16,}"));

    private Masking() {}

    /** The text with {@code ***} for private keys, tokens, passwords in addresses, and values whose name is that of a secret. */
    public static String mask(String text) {
        String masked = text;
        for (Pattern secret : SECRETS) {
            masked = secret.matcher(masked).replaceAll("$1***");
        }
        return masked;
    }
}
