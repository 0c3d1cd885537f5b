package io.github.kafkak8s.model.listener;

import io.github.kafkak8s.records.Copy;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * {@code Security} configures TLS and ACLs. With certificates, all connections between the cluster's pods are encrypted and authenticated.
 * Client connections are protected on the {@linkplain Listener listeners} that use TLS.
 *
 * @param certificates the certificates of brokers and controllers; without them, nothing is encrypted or authenticated
 * @param superUsers the users that ACLs do not restrict, in addition to the cluster itself
 * @param acls whether clients need ACLs
 * @param step the current step, while you turn on TLS for a running cluster
 * @param inherited how the pods of a cluster that you take over connect to each other without TLS
 */
public record Security(
        Optional<Certificates> certificates,
        List<String> superUsers,
        boolean acls,
        Optional<TlsStep> step,
        Optional<Inherited> inherited) {
    public Security {
        superUsers = List.copyOf(superUsers);
    }

    /** Uses no certificates, so connections are neither encrypted nor authenticated. This is the default. */
    public static Security none() {
        return new Security(Optional.empty(), List.of(), true, Optional.empty(), Optional.empty());
    }

    /**
     * Encrypts and authenticates all connections between brokers and controllers with mutual TLS, and turns on ACLs. Clients then log in
     * with a user name and password, unless you define other listeners with {@code listeners(…)}.
     *
     * <p>Caution: brokers with TLS cannot communicate with brokers without TLS. For a running cluster, turn on TLS in
     * {@linkplain #step steps}. {@code generate} and {@code helm upgrade} refuse a change that skips these steps.
     */
    public Security certificates(Certificates certificates) {
        return Copy.withPresent(this, Security::certificates, certificates);
    }

    /**
     * Replaces the list of super users. ACLs do not restrict these users. The subject of the cluster's own certificate always remains a super user.
     * Writes {@code super.users} on brokers and controllers.
     *
     * @param principals SCRAM user names, or subjects of client certificates in RFC 2253 format, such as {@code CN=ops}. Leave out the
     *     prefix {@code User:}. For a listener with its own CA, put the listener's name first, as in {@code partners:CN=ops}.
     */
    public Security superUsers(String... principals) {
        return Copy.with(this, Security::superUsers, Arrays.asList(principals));
    }

    /**
     * Sets whether clients may do only what ACLs allow. By default, ACLs are on if the cluster has certificates. Writes
     * {@code authorizer.class.name}.
     *
     * <p>Caution: without ACLs, every client that can connect can read, write and delete everything.
     */
    public Security acls(boolean on) {
        return Copy.with(this, Security::acls, on);
    }

    /**
     * Turns on TLS for a running cluster in steps, without interrupting clients. Apply the description with {@link TlsStep#OFFERED}, then
     * with {@link TlsStep#USED}, and finally without this option. After each step, wait until all pods have restarted.
     *
     * <p>Until you remove this option, connections without TLS keep full access. The default client listener also stays unencrypted, unless
     * you replace it with {@code listeners(…)}.
     */
    public Security step(TlsStep step) {
        return Copy.withPresent(this, Security::step, step);
    }

    /**
     * Makes the new pods use the same inter-broker listener and logins as the installation that you take over. Keep this option until you
     * turn on TLS. Then remove it in the same change that removes {@link #step}.
     *
     * <p>Caution: without this option, old and new brokers cannot replicate from each other during the rolling update.
     */
    public Security inherited(Inherited inherited) {
        return Copy.withPresent(this, Security::inherited, inherited);
    }
}
