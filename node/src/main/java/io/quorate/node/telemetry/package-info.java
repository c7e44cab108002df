/** A node's Prometheus metrics. */
@NullMarked
package io.quorate.node.telemetry;

import org.jspecify.annotations.NullMarked;
