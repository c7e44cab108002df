/**
 * Replicas and their roles. {@code ReplicaRoles.fence} and {@code ReplicaRoles.lead} execute the controller's
 * directives.
 *
 * <p>The subpackages are layered in this order: {@code rules}, {@code table}, {@code state}, {@code evaluation}, {@code
 * follow}, {@code catchup}, {@code lease}, {@code lock}, {@code poll}, {@code lead}.
 */
@NullMarked
package io.quorate.core.replica;

import org.jspecify.annotations.NullMarked;
