package io.github.kafkak8s.provisioner.certificates;

import io.github.kafkak8s.provisioner.ProvisioningException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/** Creates certificates. Java has no API for that, and Kafka's images have neither OpenSSL nor Bouncy Castle, but they have keytool. */
final class Keytool {
    private static final String AUTHORITY = "authority";
    private static final String NEW = "new";

    /** The password of the temporary key store. It exists only in memory, so the file on the node's disk reveals no key. */
    private final String password = UUID.randomUUID().toString();

    Identity authority(String subject, int days) throws IOException, InterruptedException, GeneralSecurityException {
        return create(null, subject, days, "bc:critical=ca:true,pathlen:0", "ku:critical=keyCertSign,cRLSign");
    }

    /**
     * A certificate for servers that also connect to each other.
     *
     * @param hosts each with the prefix {@code dns:} or {@code ip:}
     */
    Identity server(Identity authority, String subject, Collection<String> hosts, int days)
            throws IOException, InterruptedException, GeneralSecurityException {
        return create(
                authority,
                subject,
                days,
                "ku:critical=digitalSignature",
                "eku=serverAuth,clientAuth",
                "san=" + String.join(",", hosts));
    }

    /** @param authority null for a self-signed certificate */
    private Identity create(Identity authority, String subject, int days, String... extensions)
            throws IOException, InterruptedException, GeneralSecurityException {
        List<String> options = new ArrayList<>(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1"));
        // The clock of another node may be behind.
        options.addAll(List.of("-alias", NEW, "-dname", subject, "-startdate", "-1d", "-validity", "" + (days + 1)));
        for (String extension : extensions) {
            options.addAll(List.of("-ext", extension));
        }
        char[] secret = password.toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        if (authority != null) {
            store.setKeyEntry(AUTHORITY, authority.key(), secret, new Certificate[] {authority.certificate()});
            options.addAll(List.of("-signer", AUTHORITY));
        }
        Path file = Files.createTempFile("keys", ".p12");
        try {
            try (OutputStream out = Files.newOutputStream(file)) {
                store.store(out, secret);
            }
            run(file, options);
            try (InputStream in = Files.newInputStream(file)) {
                store.load(in, secret);
            }
        } finally {
            Files.delete(file);
        }
        return new Identity((X509Certificate) store.getCertificate(NEW), (PrivateKey) store.getKey(NEW, secret));
    }

    private void run(Path store, List<String> options) throws IOException, InterruptedException {
        Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
        if (!Files.isExecutable(keytool)) {
            throw new ProvisioningException(
                    "the brokers' image has no " + keytool + ". Add it, or use certificates from cert-manager");
        }
        List<String> command = new ArrayList<>(List.of(keytool.toString(), "-J-Xmx64m"));
        command.addAll(List.of("-keystore", store.toString(), "-storepass:env", "STORE_PASSWORD"));
        command.addAll(options);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("STORE_PASSWORD", password);
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new ProvisioningException("keytool fails: " + output.strip());
        }
    }
}
