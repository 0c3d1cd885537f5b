package io.github.kafkak8s.maven.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.Helm;
import io.github.kafkak8s.maven.library.LibraryException;
import io.github.kafkak8s.output.ChartArchive;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Charts in real registries, where Helm finds them. */
class JibRegistryTest {
    private static TestRegistries registries;

    @TempDir
    Path folder;

    @BeforeAll
    static void start(@TempDir Path store) throws IOException, InterruptedException, GeneralSecurityException {
        registries = TestRegistries.start();
        // Read by the first TLS connection of this JVM, and never again.
        System.setProperty(
                "javax.net.ssl.trustStore",
                registries.trustStore(store.resolve("trust.p12")).toString());
    }

    @AfterAll
    static void stop() {
        if (registries != null) {
            registries.close();
        }
    }

    @Test
    void helmInstallsWhatIsPushed() throws IOException, LibraryException {
        ChartPush push = push("orders", "1.0.0", "one");

        String reference = push(push).get("orders");

        assertThat(reference)
                .isEqualTo(registries.open() + "/charts/orders:1.0.0@"
                        + push.chart().digest());
        assertThat(Helm.template("oci://" + registries.open() + "/charts/orders")
                        .withVersion("1.0.0")
                        .plainHttp()
                        .call())
                .contains("content: one");
        String blob = "http://" + registries.open() + "/v2/charts/orders/blobs/"
                + push.chart().layer();
        try (InputStream pulled = URI.create(blob).toURL().openStream()) {
            assertThat(push.chart().archive()).hasBinaryContent(pulled.readAllBytes());
        }
    }

    @Test
    void theSameChartIsFineWhoeverPushedIt() throws IOException, LibraryException {
        ChartPush push = push("same", "1.0.0", "one");
        Map<String, String> first = push(push);

        assertThat(push(push("same", "1.0.0", "one"))).isEqualTo(first);

        String helm = Helm.push()
                .withChart(push.chart().archive())
                .withRemote(URI.create("oci://" + registries.open() + "/helm"))
                .plainHttp()
                .call();
        ChartReference there = new ChartReference(registries.open(), "helm/same", "1.0.0");
        assertThat(push(new ChartPush("same", there, push.chart())).get("same"))
                .startsWith(there + "@sha256:")
                .satisfies(reference -> assertThat(helm).contains(reference.substring(reference.indexOf('@') + 1)));
    }

    @Test
    void aReleaseIsNeverReplacedAndNothingElseIsPushed() throws IOException, LibraryException {
        push(push("a", "1.0.0", "old"), push("b", "1.0.0", "old"));
        ChartPush fresh = push("c", "1.0.0", "new");

        assertThatThrownBy(() -> push(fresh, push("a", "1.0.0", "new"), push("b", "1.0.0", "new")))
                .isInstanceOf(LibraryException.class)
                .hasMessage(
                        "a: %1$s/charts/a:1.0.0 already exists in the registry with different content, and may be in use."
                                        .formatted(registries.open())
                                + " Give the project a new version.\n"
                                + "b: %1$s/charts/b:1.0.0 already exists in the registry with different content, and may be in use."
                                        .formatted(registries.open())
                                + " Give the project a new version.");
        assertThat(registry(registries.open(), Optional.empty()).find(fresh.reference()))
                .isEmpty();
    }

    @Test
    void aSnapshotIsReplaced() throws IOException, LibraryException {
        push(push("snapshot", "1.0.0-SNAPSHOT", "old"));
        ChartPush fresh = push("snapshot", "1.0.0-SNAPSHOT", "new");

        push(fresh);

        assertThat(registry(registries.open(), Optional.empty()).find(fresh.reference()))
                .contains(new StoredChart(
                        fresh.chart().digest(), List.of(fresh.chart().layer())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"basic", "token"})
    void loginsAreGivenOrStored(String kind) throws IOException, LibraryException {
        String host = kind.equals("basic") ? registries.basic() : registries.token();
        ChartPush push = push(host, "private", "1.0.0", "one");
        Path stored = stored(host, "bob:secret:bob", "null");

        registry(host, Optional.of(login("ann", "secret:ann"))).push(push.reference(), push.chart());

        assertThat(registry(host, Optional.empty(), folder.resolve("none.json"), stored)
                        .find(push.reference()))
                .isPresent();
        assertThatThrownBy(
                        () -> registry(host, Optional.of(login("ann", "wrong"))).find(push.reference()))
                .hasMessage(host + " rejects the test's login (401: authentication required).");
        assertThatThrownBy(() -> registry(host, Optional.empty()).find(push.reference()))
                .hasMessage(host + " requires credentials (401: authentication required). Add a <server> with the id "
                        + host + " to Maven's settings.xml, or run: helm registry login " + host);
        assertThatThrownBy(() -> registry(host, Optional.of(login("reader", "secret:reader")))
                        .push(push.reference(), push.chart()))
                .hasMessage(push.reference()
                        + ": the registry denies push access for the test's login (403: push is denied).");
    }

    @Test
    void aFileOfLoginsThatIsBrokenIsNamedAndNotQuoted() throws IOException {
        Path stored = Files.writeString(folder.resolve("config.json"), "{\"auths\": {\"a\": {\"auth\": \"c2VjcmV0\"");

        assertThatThrownBy(() -> registry(registries.open(), Optional.empty(), stored))
                .hasMessage("cannot read the credentials in " + stored + ". Check that the file is valid JSON.")
                .hasNoCause();
    }

    /** As {@code az acr login} stores them. */
    @Test
    void aTokenThatIsStoredAsLoginIsNeverQuoted() throws IOException, LibraryException {
        ChartReference reference = new ChartReference(registries.token(), "charts/a", "1.0.0");
        Path stored = stored(registries.token(), "00000000-0000-0000-0000-000000000000:", "\"t0ken\"");
        Registry registry = registry(registries.token(), Optional.empty(), stored);

        assertThatThrownBy(() -> registry.find(reference))
                .hasMessage(registries.token() + " issued no token for the credentials in " + stored + ".")
                .hasNoCause();
    }

    @Test
    void aRegistryThatCannotBeReachedIsToldAtOnce() {
        assertThatThrownBy(() -> new JibRegistry(new RegistryAccess("127.0.0.1:1", false, Optional.empty(), List.of())))
                .hasMessageStartingWith("cannot reach 127.0.0.1:1: ")
                .hasMessageContaining("refused");
    }

    @Test
    void plainHttpMustBeAllowed() {
        assertThatThrownBy(() ->
                        new JibRegistry(new RegistryAccess(registries.open(), false, Optional.empty(), List.of())))
                .hasMessageStartingWith("cannot open a TLS connection to " + registries.open() + ": ")
                .hasMessageEndingWith("plain HTTP, add -Dkafka-k8s.insecureRegistry.");
    }

    private static Map<String, String> push(ChartPush... charts) throws LibraryException {
        return ChartPush.all(registry(registries.open(), Optional.empty()), List.of(charts));
    }

    private static Registry registry(String host, Optional<RegistryLogin> login, Path... files)
            throws LibraryException {
        return new JibRegistry(new RegistryAccess(host, host.equals(registries.open()), login, List.of(files)));
    }

    /** A file as Docker and Helm write it. */
    private Path stored(String host, String login, String token) throws IOException {
        String auth = Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
        return Files.writeString(
                folder.resolve("config.json"),
                "{\"auths\": {\"%s\": {\"auth\": \"%s\", \"identitytoken\": %s}}}".formatted(host, auth, token));
    }

    private static RegistryLogin login(String user, String password) {
        return new RegistryLogin(user, password, "the test's login");
    }

    private ChartPush push(String name, String version, String content) throws IOException {
        return push(registries.open(), name, version, content);
    }

    private ChartPush push(String host, String name, String version, String content) throws IOException {
        String chart = "apiVersion: v2\nname: " + name + "\ndescription: Kafka, \"größer\"\nversion: " + version + "\n";
        Path archive = ChartArchive.write(
                folder.resolve(content),
                name,
                version,
                new TreeMap<>(Map.of(
                        "Chart.yaml", chart, "templates/a.yaml", "kind: A\nmetadata: {name: a}\ncontent: " + content)));
        return new ChartPush(
                name, new ChartReference(host, "charts/" + name, version), ChartArtifact.of(archive, chart));
    }
}
