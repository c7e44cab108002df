/**
 * What clients are doing, for the web console and {@code quorate top}: request counts and latencies, hot keys and slow
 * requests. Every structure here has a fixed size. Nothing is stored on disk or replicated.
 *
 * <p>{@code WorkerActivity} feeds a worker's {@code Traffic} and {@code HotKeys}, and the {@code Gateway} feeds its
 * {@code SlowRequests}. On each controller, {@code ClusterMonitor} polls the workers into a {@code TrafficHistory} (ADR
 * 48).
 */
@NullMarked
package io.quorate.core.activity;

import org.jspecify.annotations.NullMarked;
