/**
 * The Java client for Quorate: reads, writes, transactions, listings, watches and locks, with typed results and safe
 * retries. Start with {@link io.quorate.client.QuorateClient}.
 *
 * <p>The client runs on Java 17. The examples use pattern matching in {@code switch}, which requires Java 21; use
 * {@code instanceof} on earlier versions.
 *
 * <p>All types are thread-safe, except for the builder and the iterators of {@link Watch} and {@link Listing}.
 */
@NullMarked
package io.quorate.client;

import org.jspecify.annotations.NullMarked;
