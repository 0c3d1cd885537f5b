package io.github.kafkak8s.provisioner.certificates;

import io.github.kafkak8s.provisioner.ProvisioningException;
import io.github.kafkak8s.provisioner.secrets.Secret;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Map;

/** A certificate with its private key. No record, which would show the key as text. */
final class Identity {
    static final String CERTIFICATE = "tls.crt";
    static final String KEY = "tls.key";

    private final X509Certificate certificate;
    private final PrivateKey key;

    Identity(X509Certificate certificate, PrivateKey key) {
        this.certificate = certificate;
        this.key = key;
    }

    /** The content of a Secret; null if it has no certificate yet. */
    static Identity in(Secret secret) {
        if (!secret.has(CERTIFICATE)) {
            return null;
        }
        try {
            X509Certificate certificate = certificate(secret.get(CERTIFICATE).getBytes(StandardCharsets.UTF_8));
            byte[] key = Base64.getMimeDecoder().decode(secret.get(KEY).replaceAll("-----[A-Z ]+-----", ""));
            KeyFactory keys = KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm());
            return new Identity(certificate, keys.generatePrivate(new PKCS8EncodedKeySpec(key)));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            // Its message may quote the key.
            throw new ProvisioningException("Secret " + secret.name() + " must contain a certificate in " + CERTIFICATE
                    + ", and its unencrypted PKCS#8 key in " + KEY + ". Restore the Secret from your backup");
        }
    }

    static X509Certificate certificate(byte[] pem) throws GeneralSecurityException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
    }

    X509Certificate certificate() {
        return certificate;
    }

    PrivateKey key() {
        return key;
    }

    boolean isSignedBy(Identity authority) {
        try {
            certificate.verify(authority.certificate.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** The keys of its Secret, which are those that cert-manager writes. */
    Map<String, String> files(Identity authority) throws GeneralSecurityException {
        return Map.of(
                CERTIFICATE,
                pem("CERTIFICATE", certificate.getEncoded()),
                KEY,
                pem("PRIVATE KEY", key.getEncoded()),
                "ca.crt",
                pem("CERTIFICATE", authority.certificate.getEncoded()));
    }

    private static String pem(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + type
                + "-----\n";
    }
}
