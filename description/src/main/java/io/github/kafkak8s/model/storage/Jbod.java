package io.github.kafkak8s.model.storage;

import io.github.kafkak8s.records.Copy;
import java.util.List;

/**
 * Several data volumes for each broker. Writes the volumes {@code data}, {@code data-1}, {@code data-2} and so on, and adds a directory on
 * each volume to {@code log.dirs}.
 *
 * @param volumes the volumes of each broker, at least two
 */
public record Jbod(List<Volume> volumes) implements Storage {
    public Jbod {
        volumes = Copy.of(volumes);
    }
}
