package io.github.kafkak8s.provisioner.secrets;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.github.kafkak8s.provisioner.ProvisioningException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Reads and patches the Secrets of a namespace through the Kubernetes API, with the pod's ServiceAccount. */
public final class Secrets {
    /** The folder with the token of a pod's ServiceAccount. */
    public static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int TRIES = 5;
    private static final long PAUSE_MILLIS = 1_000;

    private final URI api;
    private final Path account;
    private final HttpClient client;
    private final long end;

    /** The namespace of the Secrets, or null for the namespace of the Job. */
    private final String namespace;

    /**
     * Creates the client without reading a Secret.
     *
     * @param account the folder with the token of the ServiceAccount
     * @param patienceSeconds how long to wait in total for Secrets that do not exist yet
     */
    public Secrets(URI api, Path account, int patienceSeconds) {
        this.api = api;
        this.account = account;
        this.namespace = null;
        this.end = System.nanoTime() + TimeUnit.SECONDS.toNanos(patienceSeconds);
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
        this.client = (api.getScheme().equals("https") ? builder.sslContext(trust(account.resolve("ca.crt"))) : builder)
                .build();
    }

    private Secrets(Secrets own, String namespace) {
        this.api = own.api;
        this.account = own.account;
        this.client = own.client;
        this.end = own.end;
        this.namespace = namespace;
    }

    /** The Secrets of an application's namespace; null stands for the namespace of the Job. */
    public Secrets in(String other) {
        return new Secrets(this, other);
    }

    /** The namespace of the Job. */
    public String home() throws IOException {
        return Files.readString(account.resolve("namespace")).strip();
    }

    private String title(String name) {
        return namespace == null ? name : namespace + "/" + name;
    }

    /** The address of the Kubernetes API, from the environment variables of a pod. */
    public static URI api(Map<String, String> environment) {
        String host = environment.getOrDefault("KUBERNETES_SERVICE_HOST", "kubernetes.default.svc");
        return URI.create("https://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443"));
    }

    private static SSLContext trust(Path authority) {
        try (InputStream pem = Files.newInputStream(authority)) {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            int index = 0;
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                store.setCertificateEntry("ca" + index++, certificate);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new ProvisioningException("the CA of the Kubernetes API cannot be read from " + authority + ": " + e);
        }
    }

    /** Waits until a Secret exists and has these keys. Another tool, such as cert-manager, may create the Secret. */
    public Secret await(String name, String... keys) throws InterruptedException {
        while (true) {
            HttpResponse<String> response = send(name, "GET", null);
            Secret secret = response.statusCode() == 404 ? null : new Secret(name, title(name), parse(response.body()));
            if (secret != null && secret.has(keys)) {
                return secret;
            }
            if (System.nanoTime() >= end) {
                throw new ProvisioningException("Secret " + title(name)
                        + (secret == null ? " does not exist" : " has no " + String.join(" and ", keys))
                        + ". Create it, or check the tool that should create it, then run this Job again");
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    /** Writes some keys; returns false if the Secret changed since it was read. */
    public boolean patch(Secret secret, Map<String, String> values) throws InterruptedException {
        return patch(secret, values, JSON.createObjectNode());
    }

    /**
     * Writes keys that must never change, and marks the Secret immutable. Kubernetes then rejects tools that would empty the Secret, as a
     * Helm rollback can.
     */
    public boolean patchForGood(Secret secret, Map<String, String> values) throws InterruptedException {
        return patch(secret, values, JSON.createObjectNode().put("immutable", true));
    }

    private boolean patch(Secret secret, Map<String, String> values, ObjectNode patch) throws InterruptedException {
        patch.putObject("metadata").put("resourceVersion", secret.version());
        ObjectNode data = patch.putObject("data");
        for (var value : values.entrySet()) {
            data.put(value.getKey(), value.getValue().getBytes(StandardCharsets.UTF_8));
        }
        return send(secret.name(), "PATCH", patch.toString()).statusCode() == 200;
    }

    private HttpResponse<String> send(String name, String method, String body) throws InterruptedException {
        String failure = "";
        for (int i = 0; i < TRIES; i++) {
            if (i > 0) {
                Thread.sleep(PAUSE_MILLIS);
            }
            try {
                HttpResponse<String> response = client.send(request(name, method, body), BodyHandlers.ofString());
                int status = response.statusCode();
                if (status == 200 || (status == 404 && body == null) || status == 409) {
                    return response;
                }
                if (status == 403 && namespace != null) {
                    // Kubernetes answers the same for a missing namespace. Waiting would delay the other applications.
                    throw new ProvisioningException(
                            "Secret " + title(name) + ": this Job has no permission to " + method
                                    + " it. Check that the namespace " + namespace
                                    + " exists. Then apply the manifests or the chart again, and run this Job again");
                }
                // The response body is left out, because it may repeat the values that were sent.
                failure = "HTTP status " + status;
                if (status < 500 && status != 429) {
                    break;
                }
            } catch (IOException e) {
                failure = e.getClass().getSimpleName();
            }
        }
        throw new ProvisioningException("Secret " + title(name) + ": the Kubernetes API answers " + method + " with "
                + failure + ". Check that this Job's Role allows get and patch, and that the Secret is not immutable");
    }

    private HttpRequest request(String name, String method, String body) throws IOException {
        String path = "/api/v1/namespaces/" + (namespace == null ? home() : namespace) + "/secrets/" + name;
        return HttpRequest.newBuilder(api.resolve(path))
                .timeout(TIMEOUT)
                // The token is read for each request, because Kubernetes renews it.
                .header(
                        "Authorization",
                        "Bearer " + Files.readString(account.resolve("token")).strip())
                .header("Content-Type", "application/merge-patch+json")
                .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
                .build();
    }

    private static JsonNode parse(String body) {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException e) {
            // The exception's message may quote the Secret.
            throw new ProvisioningException("the Kubernetes API did not answer with JSON");
        }
    }
}
