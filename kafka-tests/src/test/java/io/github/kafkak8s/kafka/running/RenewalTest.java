package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.provisioner.ProvisioningException;
import io.github.kafkak8s.provisioner.certificates.Renewal;
import io.github.kafkak8s.provisioner.secrets.Secrets;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Job for generated certificates, with the real keytool. */
class RenewalTest {
    private static final String CA = "shop-generated-ca";
    private static final String TLS = "shop-generated-tls";

    @TempDir
    private Path account;

    private FakeSecrets secrets;

    @BeforeEach
    void apply() throws IOException {
        Files.writeString(account.resolve("token"), "token\n");
        Files.writeString(account.resolve("namespace"), "kafka");
        secrets = new FakeSecrets();
        secrets.create(CA);
        secrets.create(TLS);
    }

    @AfterEach
    void stop() {
        secrets.close();
    }

    @Test
    void aCertificateStaysForHalfAYearAndThenIsRenewedByTheSameCa() throws Exception {
        run("localhost 192.0.2.21 2001:db8::21", 0);

        Map<String, String> authority = secrets.read(CA);
        Map<String, String> first = secrets.read(TLS);
        assertThat(List.of(CA, TLS)).filteredOn(secrets::isImmutable).containsExactly(CA);
        X509Certificate certificate = certificate(TLS);
        certificate.verify(certificate(CA).getPublicKey());
        assertThat(certificate.getSubjectX500Principal().getName()).isEqualTo("CN=shop,OU=kafka");
        assertThat(certificate.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
        assertThat(certificate.getBasicConstraints()).as("no CA").isNegative();
        assertThat(certificate.getSubjectAlternativeNames())
                .containsExactlyInAnyOrder(
                        List.of(2, "*.shop-broker-headless.kafka.svc.cluster.local"),
                        List.of(2, "localhost"),
                        List.of(7, "192.0.2.21"),
                        List.of(7, "2001:db8:0:0:0:0:0:21"));
        assertThat(certificate.getNotAfter().toInstant()).isBetween(in(364), in(366));
        assertThat(certificate(CA).getNotAfter().toInstant()).isAfter(in(49 * 365));
        assertThat(first).containsEntry("ca.crt", authority.get("tls.crt"));
        assertThat(first.get("tls.key"))
                .startsWith("-----BEGIN PRIVATE KEY-----\n")
                .isNotEqualTo(authority.get("tls.key"));

        run("localhost 192.0.2.21 2001:db8::21", 180);
        assertThat(secrets.read(TLS)).isEqualTo(first);

        run("localhost 192.0.2.21 2001:db8::21", 185);
        assertThat(secrets.read(TLS).get("tls.key")).isNotEqualTo(first.get("tls.key"));
        assertThat(secrets.read(CA)).isEqualTo(authority);
        certificate(TLS).verify(certificate(CA).getPublicKey());
    }

    @Test
    @Tag("thorough")
    void aNewHostIsAddedAndNoHostIsDropped() throws Exception {
        run("old.example.com", 0);
        run("new.example.com", 0);

        assertThat(certificate(TLS).getSubjectAlternativeNames())
                .contains(List.of(2, "old.example.com"), List.of(2, "new.example.com"));
    }

    @Test
    @Tag("thorough")
    void aLostCaIsNotReplacedSilently() throws Exception {
        run("localhost", 0);
        Map<String, String> before = secrets.read(TLS);
        Map<String, String> backup = secrets.read(CA);
        secrets.create(CA);

        assertThatThrownBy(() -> run("localhost", 200))
                .isInstanceOf(ProvisioningException.class)
                .hasMessageStartingWith(
                        "Secret shop-generated-ca does not contain the CA that signed the certificate in shop-generated-tls. Restore it");
        assertThat(secrets.read(CA)).isEmpty();
        assertThat(secrets.read(TLS)).isEqualTo(before);

        secrets.put(CA, "tls.crt", backup.get("tls.crt"));
        secrets.put(CA, "tls.key", "no key");
        assertThatThrownBy(() -> run("localhost", 200))
                .hasMessage(
                        "Secret shop-generated-ca must contain a certificate in tls.crt, and its unencrypted PKCS#8 key in tls.key."
                                + " Restore the Secret from your backup");
    }

    @Test
    @Tag("thorough")
    void theCaOfAnotherJobWins() throws Exception {
        run("localhost", 0);
        Map<String, String> other = secrets.read(CA);
        secrets.create(CA);
        secrets.create(TLS);
        secrets.beforeTheNextWrite(() -> other.forEach((key, value) -> secrets.put(CA, key, value)));

        run("localhost", 0);

        assertThat(secrets.read(CA)).isEqualTo(other);
        certificate(TLS).verify(certificate(CA).getPublicKey());
    }

    private void run(String otherHosts, int day) throws IOException, InterruptedException, GeneralSecurityException {
        Map<String, String> environment = Map.of(
                "CA_SECRET", CA,
                "TLS_SECRET", TLS,
                "SUBJECT", "CN=shop,OU=kafka",
                "HOSTS", "*.shop-broker-headless.kafka.svc.cluster.local",
                "OTHER_HOSTS", otherHosts);
        PrintStream log = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        new Renewal(environment, new Secrets(secrets.api(), account, 0), log).run(in(day));
    }

    private static Instant in(int days) {
        return Instant.now().plus(Duration.ofDays(days));
    }

    private X509Certificate certificate(String secret) throws GeneralSecurityException {
        byte[] pem = secrets.read(secret).get("tls.crt").getBytes(StandardCharsets.UTF_8);
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
    }
}
