/** A worker's statistics, and the metrics that publish them. */
@NullMarked
package io.quorate.node.wiring.stats;

import org.jspecify.annotations.NullMarked;
