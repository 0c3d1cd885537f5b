package io.github.kafkak8s.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.kafkak8s.model.listener.Tokens;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;

/** An issuer that gives every client the same signed token. {@link Keycloak} would need more CPU time than a whole cluster. */
final class FixedIssuer {
    private FixedIssuer() {}

    /** Starts a web server with a token for this user, and returns the same {@code tokens} with the server's addresses. */
    static Tokens start(String namespace, Tokens tokens, String user) throws GeneralSecurityException {
        KeyPair pair = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        RSAPublicKey key = (RSAPublicKey) pair.getPublic();
        String claims = "{\"iss\":\"%s\",\"aud\":\"%s\",\"%s\":\"%s\",\"iat\":%s,\"exp\":%s}"
                .formatted(
                        tokens.issuer(),
                        tokens.audience().get(0),
                        tokens.principalClaim().orElse("sub"),
                        user,
                        Instant.now().getEpochSecond(),
                        Instant.now().plus(Duration.ofHours(1)).getEpochSecond());
        String token =
                encode("{\"alg\":\"RS256\",\"kid\":\"1\"}".getBytes(UTF_8)) + "." + encode(claims.getBytes(UTF_8));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(pair.getPrivate());
        signature.update(token.getBytes(UTF_8));

        KafkaPods pods = new KafkaPods(namespace, "issuer");
        KafkaClient.startWith("docker.io/library/busybox:1.37", pods).run("""
                cd %s && mkdir cgi-bin
                echo '{"keys":[{"kty":"RSA","kid":"1","n":"%s","e":"%s"}]}' >keys
                echo '{"access_token":"%s.%s"}' >token
                printf '#!/bin/sh\\nhead -c $CONTENT_LENGTH >/dev/null; echo Content-Type: application/json; echo; cat ../token' >cgi-bin/token
                chmod +x cgi-bin/token
                httpd -p 8080
                """.formatted(
                        KafkaClient.WORK,
                        encode(key.getModulus().toByteArray()),
                        encode(key.getPublicExponent().toByteArray()),
                        token,
                        encode(signature.sign())));
        String server = "http://" + pods.pod("issuer-client").getStatus().getPodIP() + ":8080";
        return tokens.jwks(server + "/keys").tokenEndpoint(server + "/cgi-bin/token");
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
