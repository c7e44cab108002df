/**
 * The clients of transactions across partitions, and the checks of their results and of restore points.
 */
@NullMarked
package io.quorate.simulation.transaction;

import org.jspecify.annotations.NullMarked;
