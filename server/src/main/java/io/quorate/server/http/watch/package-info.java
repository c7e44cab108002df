/**
 * {@code /watch}: the changes of keys as they happen.
 *
 * <p>{@code WatchHandler} reads the request and begins an {@code OpenWatch}, which asks the partitions again and again
 * and keeps what they answer. {@code WatchScheduler} lets all watches write in turns with {@code OpenWatch.write}, and
 * bounds what they hold together.
 *
 * <p>Uses {@code exchange} and {@code kv}.
 */
@NullMarked
package io.quorate.server.http.watch;

import org.jspecify.annotations.NullMarked;
