package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.storage.Volume;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The claims with the records: the same ones for new pods, and as large ones for a new cluster. */
public final class StorageOptions {
    private StorageOptions() {}

    /** The claims of these places, which have the names that they have now. */
    static JavaExpression<? extends Storage> of(KafkaSet set, List<Place> places) {
        List<JavaExpression<? extends Volume>> claims = new ArrayList<>();
        for (Place place : places) {
            Field template = place.claim().orElseThrow();
            String name = place.name();
            if (place.isExisting()) {
                template.keep();
                claims.add(JavaExpression.of(Storage::existingClaim, name));
                continue;
            }
            template.keep("metadata", "name");
            template.otherwise(Outcome.OURS, "existing claims stay unchanged");
            JavaExpression<Claim> claim = claim(set, template);
            String ours = claims.isEmpty() ? "data" : "data-" + claims.size();
            claims.add(name.equals(ours) ? claim : claim.call(Claim::named, name));
        }
        return all(claims);
    }

    /** Claims like the old ones, even if the records missed them. Empty if the pods have none, or the input lacks their size. */
    public static Optional<JavaExpression<? extends Storage>> like(KafkaSet set) {
        List<Field> used = Place.of(set).stream()
                .flatMap(place -> place.claim().stream())
                .distinct()
                .toList();
        Stream<Field> any = Stream.concat(
                set.object().items("spec", "volumeClaimTemplates").stream(),
                set.pod().items("volumes").stream().map(volume -> volume.at("persistentVolumeClaim")));
        List<JavaExpression<? extends Volume>> claims = (used.isEmpty()
                        ? any.filter(Field::isPresent).limit(1)
                        : used.stream())
                .flatMap(claim -> claim.at("claimName").isPresent()
                        ? set.objects().find("PersistentVolumeClaim", claim.text("claimName")).stream()
                        : Stream.of(claim))
                .<JavaExpression<? extends Volume>>map(claim -> claim(set, claim))
                .toList();
        return claims.isEmpty() ? Optional.empty() : Optional.of(all(claims));
    }

    private static JavaExpression<Claim> claim(KafkaSet set, Field template) {
        return JavaExpression.of(Storage::claim, size(set, template, template.name()))
                .callIfPresent(
                        Claim::storageClass,
                        template.keep("spec", "storageClassName").given())
                .callIfPresent(
                        Claim::attributesClass,
                        template.keep("spec", "volumeAttributesClassName")
                                .given()
                                .filter(name -> !name.isEmpty()));
    }

    public static JavaExpression<? extends Storage> all(List<JavaExpression<? extends Volume>> volumes) {
        return volumes.size() == 1 ? volumes.get(0) : JavaExpression.ofAll(Storage::jbod, volumes, Volume[]::new);
    }

    /** Claims may have grown since the template was written; the smallest decides what fits on all. */
    private static Size size(KafkaSet set, Field template, String name) {
        List<Field> claims = set.pods().stream()
                .flatMap(pod -> set.objects().find("PersistentVolumeClaim", name + "-" + pod).stream())
                .toList();
        return (claims.isEmpty() ? List.of(template) : claims)
                .stream()
                        .map(claim -> claim.keep("spec", "resources", "requests", "storage"))
                        .map(size -> {
                            try {
                                return Size.of(size.text());
                            } catch (IllegalArgumentException e) {
                                throw new ImportException(size + ": " + e.getMessage());
                            }
                        })
                        .min(Size::compareTo)
                        .orElseThrow();
    }
}
