/**
 * Keeps the search indexes of a replica up to date, whatever its role (ADR 125). {@code ReplicaIndexes} notes the keys that
 * applied entries change, and passes them to the {@code SearchEngine} in one {@code IndexUpdate} after another.
 */
@NullMarked
package io.quorate.core.replica.index;

import org.jspecify.annotations.NullMarked;
