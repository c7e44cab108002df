/** A node's Prometheus metrics. */
@NullMarked
package io.quorate.server.telemetry;

import org.jspecify.annotations.NullMarked;
