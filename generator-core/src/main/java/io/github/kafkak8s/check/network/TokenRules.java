package io.github.kafkak8s.check.network;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.SecretPatterns;
import io.github.kafkak8s.model.listener.Tokens;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks what brokers need to verify OAuth tokens. */
final class TokenRules {
    /** Kafka splits lists at commas, and the shell reads the URL. */
    private static final Pattern TEXT = Pattern.compile("[A-Za-z0-9._~:/+=%?&@-]+");

    private static final String CHARACTERS =
            "must consist of letters, digits and the characters . _ ~ : / + = % ? & @ -.";
    private static final Pattern CREDENTIALS = Pattern.compile("://[^/]*@");
    private static final Pattern URL =
            Pattern.compile("https?://([A-Za-z0-9][A-Za-z0-9-]*+[.]?)++(:(?<port>[0-9]{1,5}))?(/.*)?");
    private static final String DISCOVERY = "/.well-known/openid-configuration";

    private TokenRules() {}

    static void check(Problems problems, Tokens tokens) {
        text(problems.at(".issuer"), tokens.issuer());
        discovery(problems.at(".issuer"), tokens.issuer(), "issuer");
        tokens.jwks()
                .ifPresentOrElse(
                        url -> url(problems.at(".jwks"), url, "jwks_uri", "certs"),
                        () -> problems.add(
                                ".jwks",
                                "is missing. Brokers need the issuer's keys to verify tokens."
                                        + " Add the issuer's jwks_uri, such as jwks(\"https://login.example.com/certs\")."));
        problems.addIf(
                tokens.audience().isEmpty(),
                ".audience",
                "is missing, so brokers would accept tokens meant for other services."
                        + " Add this cluster's audience, such as audience(\"kafka\").");
        tokens.audience().forEach(audience -> text(problems.at(".audience"), audience));
        tokens.principalClaim().ifPresent(claim -> text(problems.at(".principalClaim"), claim));
        tokens.tokenEndpoint().ifPresent(url -> url(problems.at(".tokenEndpoint"), url, "token_endpoint", "token"));
    }

    private static void url(Problems problems, String url, String field, String path) {
        String fix = " Use the issuer's " + field + ", such as \"https://login.example.com/" + path + "\".";
        Matcher parts = URL.matcher(url);
        if (!url.matches("(?s)https?://.*") || hasCredentials(url) || SecretPatterns.isIn(url)) {
            problems.add("\"" + url + "\" must be an http or https URL without credentials." + fix);
        } else if (!TEXT.matcher(url).matches()) {
            problems.add("\"" + url + "\" " + CHARACTERS + fix);
        } else if (!parts.matches() || !isPort(parts.group("port"))) {
            problems.add("\"" + url + "\" needs a host name or an IPv4 address, optionally followed by a port from 1"
                    + " to 65535 and a path." + fix);
        }
        discovery(problems, url, field);
    }

    private static boolean isPort(String port) {
        return port == null || (Integer.parseInt(port) >= 1 && Integer.parseInt(port) <= 65535);
    }

    /** Other products ask for this URL, but Kafka does not follow it. */
    private static void discovery(Problems problems, String url, String field) {
        problems.addIf(
                url.endsWith(DISCOVERY),
                "\"" + url + "\" is the server's discovery document, which Kafka does not read."
                        + " Open this URL, and use the value of " + field + ".");
    }

    private static boolean hasCredentials(String text) {
        return CREDENTIALS.matcher(text).find();
    }

    private static void text(Problems problems, String text) {
        String fix = " Use the value exactly as it appears in the tokens.";
        problems.addIf(!TEXT.matcher(text).matches(), "\"" + text + "\" " + CHARACTERS + fix);
        problems.addIf(hasCredentials(text), "\"" + text + "\" must not contain credentials." + fix);
    }
}
