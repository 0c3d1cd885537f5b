package io.github.kafkak8s.takeover.move;

import io.github.kafkak8s.model.listener.Security;
import io.github.kafkak8s.takeover.comparison.Acls;
import io.github.kafkak8s.takeover.comparison.OldSettings;
import io.github.kafkak8s.takeover.description.Choices;
import io.github.kafkak8s.takeover.java.JavaExpression;

/** Gives a new cluster with certificates the authorizer and the super users of the old cluster. */
record AclOptions(OldSettings old, Choices choices) {
    private static final String USER = "User:";

    boolean areOn() {
        return !old.values().getOrDefault(Acls.AUTHORIZER, "").isEmpty();
    }

    JavaExpression<Security> addTo(JavaExpression<Security> security) {
        if (!areOn()) {
            return security.call(Security::acls, false);
        }
        String[] users = Acls.principals(old.values().getOrDefault(Acls.SUPER_USERS, "")).stream()
                .filter(principal -> principal.startsWith(USER))
                .map(principal -> principal.substring(USER.length()))
                .flatMap(user -> choices.offer("security.superUsers[" + user + "]", user).stream())
                .toArray(String[]::new);
        return security.call(Security::superUsers, users);
    }
}
