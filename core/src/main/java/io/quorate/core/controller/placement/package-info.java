/**
 * Replica placement. {@code InitialPlacement} places a new cluster, {@code Replacement} re-replicates and applies new
 * settings, and {@code Balancer} rebalances a healthy cluster. All use {@code Placement} to choose workers.
 */
@NullMarked
package io.quorate.core.controller.placement;

import org.jspecify.annotations.NullMarked;
