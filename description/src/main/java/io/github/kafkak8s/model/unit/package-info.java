/** Types for amounts of memory, disk space and CPU. */
@CheckReturnValue
package io.github.kafkak8s.model.unit;

import io.github.kafkak8s.model.CheckReturnValue;
