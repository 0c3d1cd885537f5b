package io.github.kafkak8s.config.security;

import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Inherited.Login;

/**
 * How pods log in to the brokers or to the controllers of a cluster that is taken over.
 *
 * @param mechanism of SASL
 * @param user unless the entry is whole
 * @param variable of the container
 * @param key of the Secret, from which the variable comes
 * @param isWhole whether the variable has a whole JAAS entry, and not only the password
 */
record PodLogin(Login mechanism, String user, String variable, String key, boolean isWhole) {
    static PodLogin toBrokers(Inherited inherited) {
        boolean isWhole = inherited.jaas().isPresent();
        return new PodLogin(
                inherited.brokerLogin(),
                inherited.brokerUser(),
                InheritedLogins.VARIABLE + (isWhole ? "BROKER_JAAS" : "BROKER_PASSWORD"),
                isWhole ? "broker" : "inter-broker-password",
                isWhole);
    }

    static PodLogin toControllers(Inherited inherited) {
        boolean isWhole = inherited.jaas().isPresent();
        return new PodLogin(
                inherited.controllerLogin(),
                inherited.controllerUser(),
                InheritedLogins.VARIABLE + (isWhole ? "CONTROLLER_JAAS" : "CONTROLLER_PASSWORD"),
                isWhole ? "controller" : "controller-password",
                isWhole);
    }

    /** The JAAS entry of a client, which ignores the users in a whole entry. */
    String ofClient() {
        return isWhole ? reference() : Jaas.entry(mechanism, credentials());
    }

    /** The JAAS entry of the listener. */
    String ofServer() {
        return isWhole || mechanism != Login.PLAIN ? ofClient() : Jaas.entry(mechanism, plainOptions());
    }

    /** Who logs in to others with PLAIN, and may log in itself. */
    String plainOptions() {
        return credentials() + " user_" + user + "=\"" + reference() + "\"";
    }

    private String credentials() {
        return " username=\"" + user + "\" password=\"" + reference() + "\"";
    }

    private String reference() {
        return "${env:" + variable + "}";
    }
}
