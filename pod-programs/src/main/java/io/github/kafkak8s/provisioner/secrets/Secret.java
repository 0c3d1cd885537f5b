package io.github.kafkak8s.provisioner.secrets;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** A Secret as it was read. This class is not a record, because a record's {@code toString} would print the content. */
public final class Secret {
    private final String name;
    private final String title;
    private final JsonNode json;

    Secret(String name, String title, JsonNode json) {
        this.name = name;
        this.title = title;
        this.json = json;
    }

    public String name() {
        return name;
    }

    /** The Secret's name for messages, with the namespace unless that is the Job's namespace. */
    public String title() {
        return title;
    }

    String version() {
        return json.at("/metadata/resourceVersion").asText();
    }

    /** The name of the cluster that the Secret belongs to, from its instance label. Empty for a Secret without that label. */
    public String cluster() {
        return json.at("/metadata/labels").path("app.kubernetes.io/instance").asText();
    }

    /** Whether all these keys have a non-empty value. */
    public boolean has(String... keys) {
        for (String key : keys) {
            if (get(key).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** The decoded value of a key, or an empty string if the key is missing. */
    public String get(String key) {
        return new String(Base64.getDecoder().decode(json.path("data").path(key).asText()), StandardCharsets.UTF_8);
    }
}
