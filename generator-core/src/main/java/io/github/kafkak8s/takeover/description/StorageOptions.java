package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.storage.Volume;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.input.KafkaSet;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.input.Place;
import io.github.kafkak8s.takeover.java.Expression;
import java.util.ArrayList;
import java.util.List;

/** The claims with the records: new pods use the same ones, or it is an error. */
final class StorageOptions {
    private StorageOptions() {}

    /** Where the records are; empty if they are on no claim, and somebody accepts to lose them. */
    static List<Place> places(KafkaSet set, Findings findings) {
        List<Place> places = Place.of(set);
        Field claims = set.object().at("spec", "volumeClaimTemplates");
        String first = set.logDirs().get(0);
        String metadata = set.setting("metadata.log.dir").orElse(first);
        if (!metadata.equals(first)) {
            findings.error(set.name() + " keeps the metadata log in " + metadata
                    + ", a separate directory that kafka-k8s cannot take over."
                    + " Without this log, your topics would be out of reach."
                    + " Copy the records to a new cluster instead; see docs/takeover.md.");
        }
        if (places.stream().anyMatch(place -> place.mount().at("subPathExpr").isPresent())) {
            findings.error(
                    set.name()
                            + " stores its records in a different folder for each pod (subPathExpr), which kafka-k8s does not support.");
        }
        List<Place> without =
                places.stream().filter(place -> place.claim().isEmpty()).toList();
        if (!without.isEmpty() && without.size() < places.size()) {
            findings.error(
                    set.name() + " has only some of its log directories on volume claims: "
                            + String.join(", ", set.logDirs())
                            + ". First move all replicas to the directories on claims, using kafka-reassign-partitions with log_dirs.");
        }
        if (!without.isEmpty()) {
            findings.add(
                    "records:" + set.name(),
                    claims.isPresent() ? claims : set.container().at("volumeMounts"),
                    "the records in " + String.join(", ", set.logDirs())
                            + " are " + without.get(0).instead()
                            + ". Copy the records to a new cluster instead; see docs/takeover.md.");
            return List.of();
        }
        if (places.stream().map(Place::folder).distinct().count() > 1) {
            findings.error(set.name() + " stores its records in folders with different names: "
                    + String.join(", ", set.logDirs())
                    + ". All volumes must use the same logFolder. First move all replicas to one of these folders,"
                    + " using kafka-reassign-partitions with log_dirs.");
        }
        return places;
    }

    /** The claims of these places, which have the names that they have now. */
    static Expression<? extends Storage> of(KafkaSet set, List<Place> places) {
        List<Expression<? extends Volume>> claims = new ArrayList<>();
        for (Place place : places) {
            Field template = place.claim().orElseThrow();
            String name = place.name();
            if (place.isExisting()) {
                template.keep();
                claims.add(Expression.of(Storage::existingClaim, name));
                continue;
            }
            template.keep("metadata", "name");
            template.otherwise(Outcome.OURS, "existing claims stay unchanged");
            Expression<Claim> claim = Expression.of(Storage::claim, size(set, template, name))
                    .callIfPresent(
                            Claim::storageClass,
                            template.keep("spec", "storageClassName").given());
            String ours = claims.isEmpty() ? "data" : "data-" + claims.size();
            claims.add(name.equals(ours) ? claim : claim.call(Claim::named, name));
        }
        return all(claims);
    }

    static Expression<? extends Storage> all(List<Expression<? extends Volume>> volumes) {
        return volumes.size() == 1 ? volumes.get(0) : Expression.ofAll(Storage::jbod, volumes, Volume[]::new);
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
