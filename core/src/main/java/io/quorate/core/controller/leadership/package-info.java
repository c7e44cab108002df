/**
 * Who leads a partition.
 *
 * <p>{@link io.quorate.core.controller.leadership.Election#propose} chooses a leader for a term from the answers to its
 * fence. From then on {@link io.quorate.core.controller.leadership.LeaderMonitor#propose} decides whether that leader stays or a
 * further term starts. Both read what was heard of the partition from its
 * {@link io.quorate.core.controller.leadership.PartitionTracker}.
 */
@NullMarked
package io.quorate.core.controller.leadership;

import org.jspecify.annotations.NullMarked;
