/**
 * The data behind the web console's overview and behind {@code quorate top}. Every controller polls the workers'
 * counters, and the active one collects their hot keys and slow requests on demand.
 */
@NullMarked
package io.quorate.http.monitor;

import org.jspecify.annotations.NullMarked;
