package io.github.kafkak8s.scripts;

import io.github.kafkak8s.config.NoRestart;
import io.github.kafkak8s.config.security.InheritedLogins;
import io.github.kafkak8s.config.security.Jaas;
import io.github.kafkak8s.config.security.PlainLogins;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.listener.Inherited.Login;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.text.TextFile;
import java.util.List;

/** Renders the part of {@code start.sh} that prepares the environment variables from which Kafka reads its clients' passwords. */
public final class LoginScript {
    private LoginScript() {}

    /** The lines of the script. They are empty if no client logs in with such a password. */
    public static String of(PodSet podSet) {
        List<Listener> listeners = PlainLogins.listeners(podSet);
        List<String> clients = InheritedLogins.clientVariables(podSet);
        TextFile script = TextFile.of(LoginScript.class, "logins.sh")
                .when("PLAIN_USERS", !listeners.isEmpty())
                .with("PROVIDER", PlainLogins.PROVIDER)
                .when("PLAIN_PASSWORDS", !listeners.stream().allMatch(PlainLogins::hasJaasEntry))
                .with("NO_RESTART", NoRestart.MARK)
                .with("PLAIN_VARIABLES", plainVariables(listeners))
                .when("INHERITED_CLIENTS", !clients.isEmpty());
        if (!clients.isEmpty()) {
            script.with("PASSWORD_LIST", InheritedLogins.OF_CLIENTS)
                    .with("USERS", clients.size())
                    .with(
                            "SECRET",
                            podSet.layout()
                                    .inherited()
                                    .orElseThrow()
                                    .passwords()
                                    .orElseThrow())
                    .with("CLIENT_VARIABLES", fromArguments(clients));
        }
        return script.text();
    }

    /** Gives a missing JAAS entry a default without users, and escapes each password. */
    public static String plainVariables(List<Listener> listeners) {
        StringBuilder lines = new StringBuilder();
        for (Listener listener : listeners) {
            if (PlainLogins.hasJaasEntry(listener)) {
                String variable = PlainLogins.entryVariable(listener);
                lines.append("export " + variable + "=\"${" + variable + "-" + Jaas.entry(Login.PLAIN, "") + "}\"\n");
            }
            String secret = listener.plainUsers().orElseThrow().secret();
            for (String user : PlainLogins.names(listener)) {
                lines.append("password " + PlainLogins.passwordVariable(listener, user) + " \"the key " + user
                        + " of the Secret " + secret + "\"\n");
            }
        }
        return lines.toString();
    }

    /** Exports the shell's positional parameters, one in each variable. */
    private static String fromArguments(List<String> variables) {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < variables.size(); i++) {
            lines.append("export " + variables.get(i) + "=\"${" + (i + 1) + "}\"\n");
        }
        return lines.toString();
    }
}
