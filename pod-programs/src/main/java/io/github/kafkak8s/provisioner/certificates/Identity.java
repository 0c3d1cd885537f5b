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

/** A certificate with its private key. This class is not a record, because a record's {@code toString} would print the key. */
final class Identity {
    static final String CERTIFICATE = "tls.crt";
    static final String KEY = "tls.key";

    private final X509Certificate certificate;
    private final PrivateKey key;

    Identity(X509Certificate certificate, PrivateKey key) {
        this.certificate = certificate;
        this.key = key;
    }

    /** Reads the certificate and the key from a Secret, or returns null if the Secret has no certificate yet. */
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
            // The exception's message may quote the key.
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

    /** The entries of this certificate's Secret, under the same keys that cert-manager writes. */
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
