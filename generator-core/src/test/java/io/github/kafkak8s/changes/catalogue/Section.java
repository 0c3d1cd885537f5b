package io.github.kafkak8s.changes.catalogue;

import java.util.List;

/**
 * Changes of one kind, the most common ones first.
 *
 * @param title what they are about
 * @param note what holds for several of them; may be empty
 * @param changes the changes
 */
public record Section(String title, String note, List<Change> changes) {
    Section(String title, List<Change> changes) {
        this(title, "", changes);
    }
}
