package io.github.kafkak8s.model.provisioning;

import io.github.kafkak8s.model.listener.OAuthClient;
import io.github.kafkak8s.records.Copy;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An application is a Kafka client that runs in Kubernetes. Each application gets a Secret named
 * {@code NAME-kafka-credentials}. If the cluster has certificates, the application also gets a user with the minimum permissions that it
 * needs.
 *
 * <p>Mount the Secret, and pass its {@code client.properties} file to Kafka's Java clients. Other clients can read the Secret's keys
 * {@code bootstrap.servers}, {@code user}, {@code password} and {@code ca.crt}.
 *
 * @param name the user name, which is also the prefix of the Secret's name
 * @param listener the listener that the application connects to; empty for the first listener inside Kubernetes
 * @param uses for each kind of access, the allowed names, or prefixes that end in {@code *}
 * @param secret the name of the application's Secret; empty for {@code NAME-kafka-credentials}
 * @param passwordSecret an existing Secret with the application's password
 * @param subject the subject of a client certificate that you provide yourself
 * @param namespace the namespace of the application's Secret; empty for the cluster's namespace
 * @param quota the limits for the application's clients
 * @param oauthClient the OAuth client with which the application gets tokens
 * @param hasFullAccess whether the application may do everything
 */
public record Application(
        String name,
        Optional<String> listener,
        Map<Use, SortedSet<String>> uses,
        Optional<String> secret,
        Optional<String> passwordSecret,
        Optional<String> subject,
        Optional<String> namespace,
        ClientQuota quota,
        Optional<OAuthClient> oauthClient,
        boolean hasFullAccess) {

    /** The kinds of access that an application's ACLs grant. */
    public enum Use {
        /** The topics that the application consumes from. */
        CONSUMES("consumes"),
        /** The topics that the application produces to. */
        PRODUCES("produces"),
        /** The topics and consumer groups that the application can describe. */
        DESCRIBES("describes"),
        /** The topics to which the application has full access. */
        OWNS("owns"),
        /** The application's consumer groups. */
        GROUPS("groups"),
        /** The transactional IDs of the application's producers. */
        TRANSACTIONAL_IDS("transactionalIds");

        private final String method;

        Use(String method) {
            this.method = method;
        }

        /** The name of the option that grants this kind of access. */
        @Override
        public String toString() {
            return method;
        }
    }

    public Application {
        Map<Use, SortedSet<String>> copy = new EnumMap<>(Use.class);
        uses.forEach((use, names) -> copy.put(use, Collections.unmodifiableSortedSet(new TreeSet<>(names))));
        uses = Collections.unmodifiableMap(copy);
    }

    /** Creates an application without full access. */
    public Application(
            String name,
            Optional<String> listener,
            Map<Use, SortedSet<String>> uses,
            Optional<String> secret,
            Optional<String> passwordSecret,
            Optional<String> subject,
            Optional<String> namespace,
            ClientQuota quota,
            Optional<OAuthClient> oauthClient) {
        this(name, listener, uses, secret, passwordSecret, subject, namespace, quota, oauthClient, false);
    }

    /** Creates an application in the cluster's namespace, without a quota and an OAuth client. */
    public Application(
            String name,
            Optional<String> listener,
            Map<Use, SortedSet<String>> uses,
            Optional<String> secret,
            Optional<String> passwordSecret,
            Optional<String> subject) {
        this(
                name,
                listener,
                uses,
                secret,
                passwordSecret,
                subject,
                Optional.empty(),
                ClientQuota.none(),
                Optional.empty());
    }

    /**
     * Defines an application that has no permissions yet.
     *
     * @param name lower-case letters, digits and {@code -}, starting with a letter
     */
    public static Application named(String name) {
        return new Application(name, Optional.empty(), Map.of(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * Replaces the list of topics that the application may consume from. The Job creates {@code Read} and {@code Describe} ACLs for these topics
     * and for the application's consumer groups.
     */
    public Application consumes(String... topics) {
        return with(Use.CONSUMES, topics);
    }

    /** Adds topics that the application may consume from, and keeps the others. */
    public Application alsoConsumes(String... topics) {
        return plus(Use.CONSUMES, topics);
    }

    /** Replaces the list of topics that the application may produce to. The Job creates {@code Write} and {@code Describe} ACLs for these topics. */
    public Application produces(String... topics) {
        return with(Use.PRODUCES, topics);
    }

    /** Adds topics that the application may produce to, and keeps the others. */
    public Application alsoProduces(String... topics) {
        return plus(Use.PRODUCES, topics);
    }

    /**
     * Replaces the list of topics and consumer groups that the application may inspect, for example as a monitoring tool. The application can see
     * offsets, topic settings and group members, but cannot read records. The Job creates {@code Describe} and {@code DescribeConfigs}
     * ACLs. The name {@code *} covers all topics, all groups and the cluster itself.
     */
    public Application describes(String... names) {
        return with(Use.DESCRIBES, names);
    }

    /** Adds names that the application may describe, and keeps the others. */
    public Application alsoDescribes(String... names) {
        return plus(Use.DESCRIBES, names);
    }

    /**
     * Replaces the list of topics to which the application has full access, including creating and deleting them. Use this option for the internal
     * topics of Kafka Streams and Kafka Connect. For example, {@code application.id=billing} needs {@code owns("billing-*")}.
     */
    public Application owns(String... topics) {
        return with(Use.OWNS, topics);
    }

    /** Adds topics that the application owns, and keeps the others. */
    public Application alsoOwns(String... topics) {
        return plus(Use.OWNS, topics);
    }

    /**
     * Replaces the list of consumer groups that the application may use. By default, an application that consumes or owns topics may use the group
     * that has the application's name.
     */
    public Application groups(String... groups) {
        return with(Use.GROUPS, groups);
    }

    /** Adds consumer groups that the application may use, and keeps the others, including its default group. */
    public Application addGroups(String... groups) {
        return plus(Use.GROUPS, groups);
    }

    /**
     * Replaces the values of {@code transactional.id} that the application's producers may use. Exactly-once processing requires this
     * option.
     */
    public Application transactionalIds(String... ids) {
        return with(Use.TRANSACTIONAL_IDS, ids);
    }

    /** Adds values of {@code transactional.id}, and keeps the others. */
    public Application addTransactionalIds(String... ids) {
        return plus(Use.TRANSACTIONAL_IDS, ids);
    }

    /**
     * Lets the application do everything with all topics, consumer groups and transactional IDs, and with the cluster itself. Use this option
     * for administrators, and for programs whose topics you do not know. Unlike a super user, the application gets a Secret, and adding it
     * restarts no broker.
     *
     * <p>Caution: anyone who can read the application's Secret can delete all records, and change all ACLs.
     */
    public Application fullAccess() {
        return Copy.with(this, Application::hasFullAccess, true);
    }

    /** Whether the application may do anything. */
    public boolean hasPermissions() {
        return hasFullAccess || !uses.isEmpty();
    }

    /** Returns the names that the application may use for one kind of access, including defaults. */
    public SortedSet<String> uses(Use use) {
        SortedSet<String> own = uses.get(use);
        if (own != null) {
            return own;
        }
        boolean consumer = use == Use.GROUPS && (uses.containsKey(Use.CONSUMES) || uses.containsKey(Use.OWNS));
        return consumer ? new TreeSet<>(Arrays.asList(name)) : Collections.emptySortedSet();
    }

    /**
     * Limits the application's use of each broker, for example {@code quota(q -> q.produceRate(Size.mebibytes(10)))}. Default: no limits.
     * If you remove a limit or the application, the Job removes the limit from Kafka. The Job keeps other limits that you set by hand.
     *
     * <p>Caution: on a listener without logins, the limits apply only to clients whose {@code client.id} is the application's name. The
     * Job adds that setting to {@code client.properties}, so restart the application after you add its first limit.
     */
    public Application quota(UnaryOperator<ClientQuota> change) {
        return Copy.with(this, Application::quota, change.apply(quota));
    }

    /**
     * Sets the listener that the application connects to. Default: the first listener that is not exposed outside Kubernetes. In a cluster
     * with ACLs, listeners with a login take precedence.
     *
     * <p>For a client outside Kubernetes, name an exposed listener with passwords or certificates. The application's Secret then contains that
     * listener's address.
     */
    public Application listener(String name) {
        return Copy.withPresent(this, Application::listener, name);
    }

    /**
     * Creates the application's Secret in the namespace where the application runs. Default: the cluster's namespace. The namespace must
     * exist, and must contain the {@link #passwordSecret(String)} if you set that option. A Role in the namespace lets the Job use only
     * these Secrets.
     *
     * <p>If the application's listener allows only the cluster's namespace, which is the default, the NetworkPolicy also allows this
     * namespace. If the listener has other {@linkplain io.github.kafkak8s.model.listener.Listener#peers peers}, they must include the
     * application.
     *
     * <p>Caution: if you change the namespace, the Job creates a new password. {@code plan} shows the command that keeps the old password.
     */
    public Application namespace(String name) {
        return Copy.withPresent(this, Application::namespace, name);
    }

    /**
     * Sets the name of the application's Secret. Use this option if two clusters in one namespace have applications with the same name.
     * Default: {@code NAME-kafka-credentials}.
     */
    public Application secret(String name) {
        return Copy.withPresent(this, Application::secret, name);
    }

    /**
     * Takes the application's password from the key {@code password} of an existing Secret, for example a Secret that is synced from a
     * vault. By default, the Job generates a password once, and never displays or changes it.
     *
     * <p>Caution: after you change the password in this Secret, run the Job again, and then restart the application.
     */
    public Application passwordSecret(String secret) {
        return Copy.withPresent(this, Application::passwordSecret, secret);
    }

    /**
     * Declares the subject of a client certificate that you provide yourself, in RFC 2253 format, such as {@code CN=billing,O=shop}.
     * Applies only to listeners with {@linkplain io.github.kafkak8s.model.listener.Listener#mutualTls mutual TLS}. If cert-manager issues
     * the listener's certificate, it also issues the application's certificate, and you do not need this option.
     */
    public Application subject(String subject) {
        return Copy.withPresent(this, Application::subject, subject);
    }

    /**
     * Sets the OAuth client with which the application logs in, for example {@code OAuthClient.inSecret("billing-oauth")}. The application
     * then connects to the first OAuth listener by default.
     *
     * <p>Caution: since Kafka 4.0, Java clients need a system property that allows the token endpoint. Set the variable
     * {@code JAVA_TOOL_OPTIONS} from the key {@code java.options} of the application's Secret.
     */
    public Application oauthClient(OAuthClient client) {
        return Copy.withPresent(this, Application::oauthClient, client);
    }

    private Application plus(Use use, String... names) {
        return with(use, Stream.concat(uses(use).stream(), Stream.of(names)).toArray(String[]::new));
    }

    private Application with(Use use, String... names) {
        Map<Use, SortedSet<String>> changed = new EnumMap<>(Use.class);
        changed.putAll(uses);
        for (String item : names) {
            Objects.requireNonNull(item, () -> "one of applications[" + name + "]." + use + " is null");
        }
        changed.put(use, new TreeSet<>(Arrays.asList(names)));
        return Copy.with(this, Application::uses, changed);
    }
}
