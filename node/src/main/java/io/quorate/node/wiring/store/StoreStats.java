package io.quorate.node.wiring.store;

import io.quorate.core.activity.CacheUsage;

/**
 * Corruption, scrub and cache statistics.
 *
 * @param corrupted the number of replicas with unreadable data
 * @param bytesRead bytes scrubbed since startup
 * @param scrubbedAtMillis the wall-clock time at which the last scrub completed, or 0
 */
public record StoreStats(int corrupted, long bytesRead, long scrubbedAtMillis, CacheUsage cache) {}
