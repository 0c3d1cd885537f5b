package io.github.kafkak8s.takeover.comparison;

import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.running.ImageVersion;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The stated settings of the old servers of one StatefulSet, Deployment or custom resource.
 *
 * @param object the place in the input for messages about a setting that is not stated
 */
public record OldSettings(
        Field object, Map<String, Field> fields, Map<String, String> values, Optional<ImageVersion> version) {
    public static OldSettings of(KafkaSet set) {
        Map<String, String> values = new TreeMap<>();
        set.settings().keySet().forEach(key -> values.put(key, set.setting(key).orElse("")));
        return new OldSettings(set.object(), set.settings(), values, set.version());
    }

    /** The settings with their defaults. The new cluster's version has the table of defaults that is nearest to the old version. */
    public EffectiveSettings effective(KafkaVersion next) {
        return new EffectiveSettings(values, new KafkaDefaults(next, version));
    }

    /** The field that states a setting. For a default, the field is in no table of the page. */
    Field field(String key) {
        return fields.getOrDefault(key, object.withoutOutcome());
    }
}
