package io.github.kafkak8s.config.provisioning;

import io.github.kafkak8s.config.PropertiesText;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.config.security.TokenLogins;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.companion.ClusterAccess;
import io.github.kafkak8s.model.listener.OAuthClient;
import io.github.kafkak8s.model.provisioning.Application.Use;
import io.github.kafkak8s.model.provisioning.ClientQuota;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The described applications: a text of properties for each, by its name. */
public final class ApplicationFiles {
    /** Where applications with certificates mount their Secret: Kafka has no other way to read a key from it. */
    private static final String MOUNT = ClusterAccess.CREDENTIALS;

    private ApplicationFiles() {}

    public static SortedMap<String, String> of(Layout layout) {
        SortedMap<String, String> files = new TreeMap<>();
        for (Login login : layout.logins()) {
            files.put(login.key(), PropertiesText.of(settings(login)));
        }
        return files;
    }

    private static Map<String, String> settings(Login login) {
        Map<String, String> settings = new LinkedHashMap<>();
        login.user().ifPresent(user -> settings.put("user", user));
        for (Use use : Use.values()) {
            if (login.user().isPresent() && !login.application().uses(use).isEmpty()) {
                String key = use.name().toLowerCase(Locale.ROOT).replace('_', '.');
                settings.put(key, String.join(",", login.application().uses(use)));
            }
        }
        if (login.user().isPresent() && login.application().hasFullAccess()) {
            settings.put("full.access", "true");
        }
        settings.put("cluster", login.layout().cluster().name());
        settings.put("secret", login.secret());
        login.application().namespace().ifPresent(namespace -> settings.put("namespace", namespace));
        if (login.isWithPassword()) {
            settings.put("scram", "true");
            login.application().passwordSecret().ifPresent(secret -> settings.put("password.secret", secret));
            if (login.listener().isOutside()) {
                // The Job tries the password, and may not reach the addresses outside Kubernetes.
                settings.put(
                        "login.servers",
                        login.layout().brokers().hosts().stream()
                                .map(host -> host + ":" + login.listener().port())
                                .collect(Collectors.joining(",")));
            }
        }
        login.oauthSecret().ifPresent(secret -> settings.put("oauth.secret", secret));
        login.application()
                .oauthClient()
                .flatMap(OAuthClient::scope)
                .ifPresent(scope -> settings.put("oauth.scope", scope));
        if (login.listener().isEncrypted() && login.issuer().isEmpty()) {
            settings.put("authority", authority(login));
        }
        quota(login).forEach((key, value) -> settings.put("quota." + key, value));
        client(login).forEach((key, value) -> settings.put("client." + key, value));
        return settings;
    }

    /** The limits of an application, by Kafka's names. */
    public static SortedMap<String, String> quota(Login login) {
        ClientQuota quota = login.application().quota();
        SortedMap<String, String> limits = new TreeMap<>();
        quota.produceRate().ifPresent(rate -> limits.put("producer_byte_rate", Long.toString(rate.bytes())));
        quota.consumeRate().ifPresent(rate -> limits.put("consumer_byte_rate", Long.toString(rate.bytes())));
        quota.requestPercent().ifPresent(percent -> limits.put("request_percentage", percent.toString()));
        quota.mutationRate().ifPresent(rate -> limits.put("controller_mutation_rate", rate.toString()));
        return limits;
    }

    /** The CA that clients trust, as the Job has it. */
    private static String authority(Login login) {
        String owner =
                login.listener().certificates().isPresent() ? login.listener().name() : TlsSecret.CLUSTER;
        return TlsConfig.SECRETS_DIR + "/" + owner + "/ca.crt";
    }

    /** Lines of {@code client.properties}. */
    private static Map<String, String> client(Login login) {
        Map<String, String> client = new LinkedHashMap<>();
        client.put("bootstrap.servers", Names.bootstrapServers(login.layout(), login.listener()));
        client.put("security.protocol", login.listener().protocol().toString());
        login.application().uses(Use.GROUPS).stream()
                .filter(group -> !group.endsWith("*"))
                .findFirst()
                .ifPresent(group -> client.put("group.id", group));
        if (login.user().isEmpty() && !quota(login).isEmpty()) {
            client.put("client.id", login.application().name());
        }
        login.listener()
                .tokens()
                .ifPresent(tokens -> client.putAll(
                        login.oauthSecret().isPresent() ? TokenLogins.withSecret(tokens) : TokenLogins.ofClient()));
        if (login.application().subject().isPresent()) {
            // Whoever has it from elsewhere mounts it there.
            client.put("ssl.keystore.type", "PEM");
            client.put("ssl.keystore.location", MOUNT + "/client.pem");
        } else if (login.issuer().isPresent()) {
            client.put("config.providers", "dir");
            client.put("config.providers.dir.class", "org.apache.kafka.common.config.provider.DirectoryConfigProvider");
            client.put("ssl.keystore.type", "PEM");
            client.put("ssl.keystore.certificate.chain", "${dir:" + MOUNT + ":tls.crt}");
            client.put("ssl.keystore.key", "${dir:" + MOUNT + ":tls.key}");
            client.put("ssl.truststore.type", "PEM");
            client.put("ssl.truststore.certificates", "${dir:" + MOUNT + ":ca.crt}");
        }
        return client;
    }
}
