/**
 * Which workers keep the replicas of a partition.
 *
 * <p>{@link io.quorate.core.controller.placement.InitialPlacement} places those of a new cluster,
 * {@link io.quorate.core.controller.placement.Replacement#propose} replaces lost ones and takes over other settings, and
 * {@link io.quorate.core.controller.placement.Balancer#propose} spreads the load while nothing is wrong. All of them ask
 * {@link io.quorate.core.controller.placement.Placement} for a worker.
 */
@NullMarked
package io.quorate.core.controller.placement;

import org.jspecify.annotations.NullMarked;
