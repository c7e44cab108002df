/**
 * Bringing the other replicas up to a leader's log. {@code LeaderTerm} has what is known of each ({@code Progress}) and
 * counts acknowledgements. {@code Replicator} sends entries, or a snapshot if they are no longer kept.
 */
@NullMarked
package io.quorate.core.replica.catchup;

import org.jspecify.annotations.NullMarked;
