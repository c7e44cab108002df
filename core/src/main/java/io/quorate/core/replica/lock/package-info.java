/**
 * What a leader's requests wait for because of transactions across partitions: locks on keys, and pauses for listings.
 */
@NullMarked
package io.quorate.core.replica.lock;

import org.jspecify.annotations.NullMarked;
