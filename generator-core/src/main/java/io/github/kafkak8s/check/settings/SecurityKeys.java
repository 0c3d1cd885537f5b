package io.github.kafkak8s.check.settings;

import io.github.kafkak8s.config.security.PlainLogins;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.config.security.TokenLogins;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import java.util.Locale;
import java.util.regex.Pattern;

/** Decides which broker settings about TLS, logins and ACLs a cluster accepts. */
public final class SecurityKeys {
    /** Matches the ACL settings that the generator writes if the description has ACLs. */
    private static final String OF_ACLS =
            "allow\\.everyone\\.if\\.no\\.acl\\.found|authorizer\\.class\\.name|super\\.users";

    private SecurityKeys() {}

    /** Whether a key is refused, because it has no effect or contradicts the description. */
    public static boolean isRefused(Layout layout, String key) {
        return Pattern.compile(refused(layout)).matcher(key).find();
    }

    /** The message that explains why a setting is refused. */
    public static String reason(Layout layout, String key, String value) {
        String setting = (key + "=" + value).toLowerCase(Locale.ROOT);
        if (setting.contains("oauthbearer")
                && layout.clientListeners().stream()
                        .allMatch(listener -> listener.tokens().isEmpty())) {
            return "is set by the generator for listeners with tokens. Remove it, and use Listener.oauth(…), as in docs/logins.md.";
        }
        if (setting.contains("gssapi") || setting.contains("kerberos")) {
            return "belongs to logins with Kerberos, which are not supported. Remove it, and use Listener.oauth(…) or Listener.scram(…).";
        }
        return layout.hasAnyCertificates() || layout.inheritedSecret().isPresent() || hasClientLogins(layout)
                ? "is set by the generator, which derives it from security(…) and listeners(…). Remove it."
                : "has no effect, because no listener uses TLS or authentication. Remove it, or add security(…).";
    }

    /** A regular expression that finds the refused keys. */
    public static String refused(Layout layout) {
        String ofTokens = TokenLogins.owned(layout.clientListeners());
        String ofListeners = layout.hasAnyCertificates()
                ? "^(" + TlsConfig.OWNED + (ofTokens.isEmpty() ? "" : "|" + ofTokens)
                        + (layout.isZooKeeperEncrypted() ? "|" + TlsConfig.OF_ZOOKEEPER : "")
                        + (layout.hasAcls() ? "|" + OF_ACLS : "") + ")$"
                : "^(listener\\.name\\..*\\.)?(ssl|sasl)\\.";
        return ofListeners + providers(layout);
    }

    /** A further alternative for the regular expression, which matches the keys of the config providers that logins depend on. */
    private static String providers(Layout layout) {
        // Descriptions with passwords and certificates could always list their own providers, and must still render.
        if (layout.inherited().flatMap(Inherited::jaas).isPresent()
                || (layout.inheritedSecret().isPresent() && !layout.hasCertificates())) {
            return "|^config\\.providers";
        }
        return PlainLogins.variables(layout.brokers()).isEmpty()
                ? ""
                : "|^config\\.providers\\." + PlainLogins.PROVIDER + "\\.";
    }

    private static boolean hasClientLogins(Layout layout) {
        return layout.clientListeners().stream()
                .anyMatch(listener -> listener.protocol() == SecurityProtocol.SASL_PLAINTEXT);
    }
}
