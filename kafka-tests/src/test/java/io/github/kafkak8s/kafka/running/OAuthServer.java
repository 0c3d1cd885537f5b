package io.github.kafkak8s.kafka.running;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;

/** An OAuth server on this machine. Clients get a token for any name, and for the audience that they send as their secret. */
final class OAuthServer implements AutoCloseable {
    static final String ISSUER = "https://login.example.com";

    private final HttpServer server;
    private final KeyPair keys;

    OAuthServer() throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        keys = generator.generateKeyPair();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/certs", exchange -> answer(exchange, keySet()));
        server.createContext("/token", exchange -> answer(exchange, response(exchange)));
        server.start();
    }

    /** The URL from which brokers load the signing keys. */
    String certs() {
        return url("/certs");
    }

    /** The URL from which clients get tokens. */
    String token() {
        return url("/token");
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private String url(String path) {
        return "http://localhost:" + server.getAddress().getPort() + path;
    }

    private String keySet() {
        RSAPublicKey key = (RSAPublicKey) keys.getPublic();
        return "{\"keys\":[{\"kty\":\"RSA\",\"kid\":\"1\",\"use\":\"sig\",\"alg\":\"RS256\",\"n\":\""
                + number(key.getModulus()) + "\",\"e\":\"" + number(key.getPublicExponent()) + "\"}]}";
    }

    private String response(HttpExchange exchange) {
        String login = exchange.getRequestHeaders().getFirst("Authorization").replaceFirst("Basic ", "");
        String[] client = new String(Base64.getDecoder().decode(login), StandardCharsets.UTF_8).split(":", 2);
        long now = Instant.now().getEpochSecond();
        String content = encode("{\"alg\":\"RS256\",\"kid\":\"1\"}") + "."
                + encode("{\"iss\":\"" + ISSUER + "\",\"aud\":\"" + client[1] + "\",\"sub\":\"f3c1\",\"azp\":\""
                        + client[0] + "\",\"scope\":\"any\",\"iat\":" + now + ",\"exp\":" + (now + 600) + "}");
        return "{\"access_token\":\"" + content + "." + sign(content)
                + "\",\"token_type\":\"Bearer\",\"expires_in\":600}";
    }

    private String sign(String content) {
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(keys.getPrivate());
            signature.update(content.getBytes(StandardCharsets.US_ASCII));
            return encode(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void answer(HttpExchange exchange, String json) throws IOException {
        byte[] body = json.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private static String number(BigInteger number) {
        return encode(number.toByteArray());
    }

    private static String encode(String text) {
        return encode(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
