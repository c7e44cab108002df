/**
 * What clients are doing, for the web console and {@code quorate top}: request counts and latencies, hot keys and slow
 * requests. Every structure here has a fixed size. Nothing is stored on disk or replicated.
 */
@NullMarked
package io.quorate.core.activity;

import org.jspecify.annotations.NullMarked;
