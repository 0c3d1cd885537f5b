package io.github.kafkak8s.provisioner.certificates;

import io.github.kafkak8s.provisioner.CopyGuard;
import io.github.kafkak8s.provisioner.ProvisioningException;
import io.github.kafkak8s.provisioner.secrets.Secret;
import io.github.kafkak8s.provisioner.secrets.Secrets;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Creates the CA once, and the cluster's certificate whenever it is missing, lacks a host, or has half a year left. */
public final class Renewal {
    private static final int AUTHORITY_DAYS = 50 * 365;
    private static final int DAYS = 365;
    private static final int PATIENCE_SECONDS = 120;

    private final Map<String, String> environment;
    private final Secrets secrets;
    private final PrintStream out;
    private final Keytool keytool = new Keytool();

    /** @param environment with {@code CA_SECRET}, {@code TLS_SECRET}, {@code SUBJECT}, {@code HOSTS} and {@code OTHER_HOSTS} */
    public Renewal(Map<String, String> environment, Secrets secrets, PrintStream out) {
        this.environment = environment;
        this.secrets = secrets;
        this.out = out;
    }

    /** Called by {@code kafka-run-class.sh}. */
    public static void main(String[] arguments) throws IOException, InterruptedException, GeneralSecurityException {
        CopyGuard.exitInCopy();
        Map<String, String> environment = System.getenv();
        try {
            Secrets secrets = new Secrets(Secrets.api(environment), Secrets.ACCOUNT, PATIENCE_SECONDS);
            new Renewal(environment, secrets, System.out).run(Instant.now());
        } catch (ProvisioningException e) {
            System.out.println("problem: " + e.getMessage());
            System.exit(1);
        }
    }

    /**
     * Creates or renews the certificates. Starts again if another Job has written a Secret meanwhile, so that two Jobs never create two
     * CAs.
     */
    public void run(Instant now) throws IOException, InterruptedException, GeneralSecurityException {
        List<String> hosts = List.of((environment.get("HOSTS") + " " + environment.get("OTHER_HOSTS")).split(" ", -1));
        while (true) {
            // The CA is read second, so that the CA of an existing certificate is always found.
            Secret ofCluster = secrets.await(environment.get("TLS_SECRET"));
            Secret ofAuthority = secrets.await(environment.get("CA_SECRET"));
            Identity own = Identity.in(ofCluster);
            Identity authority = Identity.in(ofAuthority);
            if (own != null && (authority == null || !own.isSignedBy(authority))) {
                throw new ProvisioningException(
                        "Secret " + ofAuthority.name() + " does not contain the CA that signed the certificate in "
                                + ofCluster.name()
                                + ". Restore it from your backup. A new CA would cut off all clients and restarted pods."
                                + " If you accept that, delete the key tls.crt of " + ofCluster.name()
                                + ", run this Job and the Job for topics again, and delete all Kafka pods at once");
            }
            SortedSet<String> all = hosts(own);
            boolean lacksHosts = all.addAll(normalized(hosts));
            if (authority == null) {
                authority = keytool.authority("CN=" + ofAuthority.name(), AUTHORITY_DAYS);
                write(ofAuthority, authority, authority);
            } else if (own == null
                    || lacksHosts
                    || now.plus(Duration.ofDays(DAYS / 2)).isAfter(end(own))) {
                if (write(ofCluster, keytool.server(authority, environment.get("SUBJECT"), all, DAYS), authority)) {
                    return;
                }
            } else {
                out.println("Secret " + ofCluster.name() + ": the certificate is valid until " + end(own));
                return;
            }
        }
    }

    private boolean write(Secret secret, Identity identity, Identity authority)
            throws InterruptedException, GeneralSecurityException {
        Map<String, String> files = identity.files(authority);
        boolean isWritten =
                identity.equals(authority) ? secrets.patchForGood(secret, files) : secrets.patch(secret, files);
        if (isWritten) {
            out.println("Secret " + secret.name() + ": new certificate, valid until " + end(identity));
        }
        return isWritten;
    }

    private static Instant end(Identity identity) {
        return identity.certificate().getNotAfter().toInstant();
    }

    /**
     * The hosts of the current certificate. The next certificate keeps them, because a running broker rejects a certificate that has lost a
     * name.
     */
    private static SortedSet<String> hosts(Identity own) throws IOException, GeneralSecurityException {
        Collection<List<?>> names = own == null ? null : own.certificate().getSubjectAlternativeNames();
        return normalized(
                names == null
                        ? List.of()
                        : names.stream().map(name -> (String) name.get(1)).toList());
    }

    /**
     * Formats hosts for keytool. An IPv6 address has many spellings, so it is normalized. The last label of a DNS name begins with a
     * letter, so digits and dots alone are an IPv4 address.
     */
    private static SortedSet<String> normalized(List<String> hosts) throws IOException {
        SortedSet<String> all = new TreeSet<>();
        for (String host : hosts) {
            all.add(
                    host.matches("[0-9.]+|.*:.*")
                            ? "ip:" + InetAddress.getByName(host).getHostAddress()
                            : "dns:" + host);
        }
        return all;
    }
}
