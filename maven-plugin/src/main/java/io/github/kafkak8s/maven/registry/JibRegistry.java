package io.github.kafkak8s.maven.registry;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonValue;
import com.google.cloud.tools.jib.api.Credential;
import com.google.cloud.tools.jib.api.DescriptorDigest;
import com.google.cloud.tools.jib.api.RegistryAuthenticationFailedException;
import com.google.cloud.tools.jib.api.RegistryException;
import com.google.cloud.tools.jib.blob.Blob;
import com.google.cloud.tools.jib.blob.Blobs;
import com.google.cloud.tools.jib.event.EventHandlers;
import com.google.cloud.tools.jib.http.FailoverHttpClient;
import com.google.cloud.tools.jib.http.ResponseException;
import com.google.cloud.tools.jib.image.json.BuildableManifestTemplate;
import com.google.cloud.tools.jib.image.json.BuildableManifestTemplate.ContentDescriptorTemplate;
import com.google.cloud.tools.jib.image.json.ManifestTemplate;
import com.google.cloud.tools.jib.json.JsonTemplateMapper;
import com.google.cloud.tools.jib.registry.ManifestAndDigest;
import com.google.cloud.tools.jib.registry.RegistryClient;
import com.google.cloud.tools.jib.registry.credentials.DockerConfigCredentialRetriever;
import com.google.cloud.tools.jib.registry.json.ErrorEntryTemplate;
import com.google.cloud.tools.jib.registry.json.ErrorResponseTemplate;
import io.github.kafkak8s.maven.library.LibraryException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.DigestException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;

/** A registry by the client of Jib, which knows how each kind of registry wants its logins. */
public final class JibRegistry implements Registry {
    private static final int TIMEOUT_MILLIS = 20_000;

    private final RegistryAccess access;
    private final Optional<RegistryLogin> login;

    /** @throws LibraryException if the registry cannot be reached, or a file with logins cannot be read */
    public JibRegistry(RegistryAccess access) throws LibraryException {
        this.access = access;
        this.login = access.login().isPresent() ? access.login() : storedLogin(access);
        if (!access.insecure()) {
            connect(access.host());
        }
    }

    /** Jib would ask ten times, for most of a minute, also if a certificate is not trusted. */
    private static void connect(String registry) throws LibraryException {
        try {
            var connection = (HttpURLConnection)
                    URI.create("https://" + registry + "/v2/").toURL().openConnection();
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            connection.getResponseCode();
            connection.disconnect();
        } catch (SSLException e) {
            throw new LibraryException(
                    "cannot open a TLS connection to " + registry + ": " + e.getMessage()
                            + ". If a private CA signed the registry's certificate,"
                            + " specify a trust store that contains this CA, as for Maven repositories: -Djavax.net.ssl.trustStore=FILE"
                            + " -Djavax.net.ssl.trustStorePassword=PASSWORD."
                            + " If the registry uses plain HTTP, add -Dkafka-k8s.insecureRegistry.",
                    e);
        } catch (IOException e) {
            throw new LibraryException("cannot reach " + registry + ": " + e, e);
        }
    }

    /** The login of {@code docker.io} is stored for {@code https://index.docker.io/v1/}, which Jib knows. */
    static Optional<RegistryLogin> storedLogin(RegistryAccess access) throws LibraryException {
        for (Path file : access.loginFiles()) {
            try {
                Optional<Credential> stored = DockerConfigCredentialRetriever.create(access.registry(), file)
                        .retrieve(event -> {});
                if (stored.isPresent()) {
                    return stored.map(found ->
                            new RegistryLogin(found.getUsername(), found.getPassword(), "the credentials in " + file));
                }
            } catch (IOException | IllegalArgumentException e) {
                // Not the cause: it may quote the file.
                throw new LibraryException(
                        "cannot read the credentials in " + file + ". Check that the file is valid JSON.");
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<StoredChart> find(ChartReference reference) throws LibraryException {
        try {
            return call(reference, client -> client.checkManifest(reference.version()))
                    .map(JibRegistry::stored);
        } catch (LibraryException e) {
            // Some registries say so of a repository that they do not have yet.
            if (response(e)
                    .filter(response -> response.getStatusCode() == HttpURLConnection.HTTP_NOT_FOUND)
                    .isPresent()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static StoredChart stored(ManifestAndDigest<ManifestTemplate> found) {
        List<String> layers = found.getManifest() instanceof BuildableManifestTemplate manifest
                ? manifest.getLayers().stream()
                        .map(ContentDescriptorTemplate::getDigest)
                        .map(String::valueOf)
                        .toList()
                : List.of();
        return new StoredChart(found.getDigest().toString(), layers);
    }

    @Override
    public void push(ChartReference reference, ChartArtifact chart) throws LibraryException {
        call(reference, client -> {
            pushBlob(client, chart.layer(), Blobs.from(chart.archive()));
            pushBlob(
                    client,
                    ChartArtifact.digest(chart.config().getBytes(StandardCharsets.UTF_8)),
                    Blobs.from(chart.config()));
            return client.pushManifest(new Manifest(chart.manifest()), reference.version());
        });
    }

    private static void pushBlob(RegistryClient client, String digest, Blob blob)
            throws IOException, RegistryException, DigestException {
        client.pushBlob(DescriptorDigest.fromDigest(digest), blob, null, written -> {});
    }

    private <T> T call(ChartReference reference, Call<T> call) throws LibraryException {
        FailoverHttpClient http = new FailoverHttpClient(access.insecure(), access.insecure(), event -> {});
        try {
            RegistryClient client = RegistryClient.factory(
                            EventHandlers.NONE, access.host(), reference.repository(), http)
                    .setCredential(login.map(known -> Credential.from(known.user(), known.password()))
                            .orElse(null))
                    .setUserAgent("kafka-k8s")
                    .newRegistryClient();
            if (!client.doPushBearerAuth() && login.isPresent()) {
                client.configureBasicAuth();
            }
            return call.on(client);
        } catch (IOException | RegistryException | DigestException e) {
            if (e instanceof RegistryAuthenticationFailedException && e.getCause() == null) {
                // Its message quotes what was sent, which may be the login itself.
                throw new LibraryException(access.registry() + " issued no token for " + visitor() + ".");
            }
            throw new LibraryException(message(reference, e), e);
        } finally {
            shutDown(http);
        }
    }

    private static void shutDown(FailoverHttpClient http) {
        try {
            http.shutDown();
        } catch (IOException e) {
            System.getLogger(JibRegistry.class.getName()).log(System.Logger.Level.DEBUG, "a connection stays open", e);
        }
    }

    private String message(ChartReference reference, Exception e) {
        Optional<ResponseException> response = response(e);
        if (response.isEmpty()) {
            return reference + ": " + e.getMessage();
        }
        String answer = answer(response.get());
        return switch (response.get().getStatusCode()) {
            case HttpURLConnection.HTTP_UNAUTHORIZED ->
                login.map(known -> access.registry() + " rejects " + known + answer)
                        .orElseGet(() ->
                                access.registry() + " requires credentials" + answer + " Add a <server> with the id "
                                        + access.registry() + " to Maven's settings.xml, or run: helm registry login "
                                        + access.registry());
            case HttpURLConnection.HTTP_FORBIDDEN ->
                reference + ": the registry denies push access for " + visitor() + answer;
            default -> reference + ": the registry rejects the request" + answer;
        };
    }

    private String visitor() {
        return login.map(RegistryLogin::toString).orElse("anonymous users");
    }

    private static Optional<ResponseException> response(Throwable e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof ResponseException response) {
                return Optional.of(response);
            }
        }
        return Optional.empty();
    }

    /** In the registry's own words, if it has any. */
    private static String answer(ResponseException response) {
        String words = "";
        try {
            words = JsonTemplateMapper.readJson(response.getContent(), ErrorResponseTemplate.class).getErrors().stream()
                    .map(ErrorEntryTemplate::getMessage)
                    .collect(Collectors.joining(", ", ": ", ""));
        } catch (IOException | IllegalArgumentException e) {
            // A proxy may answer with a page.
        }
        return " (" + response.getStatusCode() + words + ").";
    }

    private interface Call<T> {
        T on(RegistryClient client) throws IOException, RegistryException, DigestException;
    }

    /** Jib only has manifests of images. */
    private record Manifest(@JsonValue @JsonRawValue String json) implements ManifestTemplate {
        @Override
        public int getSchemaVersion() {
            return 2;
        }

        @Override
        public String getManifestMediaType() {
            return ChartArtifact.MEDIA_TYPE;
        }
    }
}
