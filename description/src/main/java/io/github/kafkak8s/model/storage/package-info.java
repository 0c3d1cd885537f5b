/** The volumes, claims and StorageClasses in which pods keep their data. */
@CheckReturnValue
package io.github.kafkak8s.model.storage;

import io.github.kafkak8s.model.CheckReturnValue;
