package io.github.kafkak8s.kafka.running;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/** A fake of the part of the Kubernetes API that a Role with {@code get} and {@code patch} on Secrets allows. */
final class FakeSecrets implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PATH = "/api/v1/namespaces/kafka/secrets/";

    private final HttpServer server;
    private final Map<String, ObjectNode> secrets = new TreeMap<>();
    /** A change that somebody else makes between the next read and the next write. */
    private Runnable meanwhile = () -> {};

    FakeSecrets() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(PATH, this::answer);
        server.start();
    }

    URI api() {
        return URI.create("http://localhost:" + server.getAddress().getPort());
    }

    synchronized void create(String name) {
        ObjectNode secret = JSON.createObjectNode();
        secret.putObject("metadata").put("name", name).put("resourceVersion", "1");
        secrets.put(name, secret);
    }

    /** Creates a Secret with the instance label, as a cluster's manifests do. */
    synchronized void createFor(String cluster, String name) {
        create(name);
        secrets.get(name).withObject("/metadata/labels").put("app.kubernetes.io/instance", cluster);
    }

    synchronized void put(String name, String key, String value) {
        secrets.get(name)
                .withObject("/data")
                .put(key, Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)));
        renew(secrets.get(name));
    }

    synchronized void beforeTheNextWrite(Runnable change) {
        meanwhile = change;
    }

    synchronized boolean isImmutable(String name) {
        return secrets.get(name).path("immutable").asBoolean();
    }

    synchronized Map<String, String> read(String name) {
        Map<String, String> data = new TreeMap<>();
        secrets.get(name)
                .path("data")
                .properties()
                .forEach(entry -> data.put(
                        entry.getKey(),
                        new String(Base64.getDecoder().decode(entry.getValue().asText()), StandardCharsets.UTF_8)));
        return data;
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private synchronized void answer(HttpExchange exchange) throws IOException {
        ObjectNode secret = secrets.get(exchange.getRequestURI().getPath().substring(PATH.length()));
        int status = 200;
        if (!"Bearer token".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            status = 401;
        } else if (secret == null) {
            status = 404;
        } else if (exchange.getRequestMethod().equals("PATCH")) {
            Runnable change = meanwhile;
            meanwhile = () -> {};
            change.run();
            status = patch(secret, JSON.readTree(exchange.getRequestBody()));
        }
        byte[] body = String.valueOf(secret).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private static int patch(ObjectNode secret, JsonNode patch) {
        if (!patch.at("/metadata/resourceVersion").equals(secret.at("/metadata/resourceVersion"))) {
            return 409;
        }
        secret.withObject("/data").setAll((ObjectNode) patch.get("data"));
        secret.put("immutable", patch.path("immutable").asBoolean());
        renew(secret);
        return 200;
    }

    private static void renew(ObjectNode secret) {
        ObjectNode metadata = (ObjectNode) secret.get("metadata");
        metadata.put(
                "resourceVersion",
                String.valueOf(metadata.get("resourceVersion").asInt() + 1));
    }
}
