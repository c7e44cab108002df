/**
 * {@code /watch}: change streams.
 *
 * <p>{@code WatchHandler} parses the request and creates a {@code WatchStream}, which long-polls the partitions and
 * buffers their changes. {@code WatchScheduler} shares the event loop and the buffer memory among all watches.
 */
@NullMarked
package io.quorate.http.watch;

import org.jspecify.annotations.NullMarked;
