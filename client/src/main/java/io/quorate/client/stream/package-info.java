/**
 * Listings and watches. A {@link io.quorate.client.stream.PagedListing} fetches pages lazily, and a {@link
 * io.quorate.client.stream.ResumingWatch} reconnects to another worker when its connection ends. Each has a blocking
 * iterator in {@code io.quorate.client}, and a {@link java.util.concurrent.Flow.Subscription} with backpressure here.
 */
@NullMarked
package io.quorate.client.stream;

import org.jspecify.annotations.NullMarked;
