/** The nodes, zones and racks in which pods run. */
@CheckReturnValue
package io.github.kafkak8s.model.placement;

import io.github.kafkak8s.model.CheckReturnValue;
