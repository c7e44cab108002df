/**
 * The storage layout of Redis collections: hashes, lists, sets, sorted sets and streams.
 *
 * <p>A {@code StoredCollection} is one or two counted B+trees. Their roots are the value of the collection's key, and
 * their other {@code Page}s are records of their own. See ADR 42.
 */
@NullMarked
package io.quorate.core.collection;

import org.jspecify.annotations.NullMarked;
