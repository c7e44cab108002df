/**
 * Leader election and failover. {@code Election} chooses a term's leader from the fence replies, and {@code
 * LeaderMonitor} decides when to start a new term. Both read the partition's {@code PartitionTracker}.
 */
@NullMarked
package io.quorate.core.controller.leadership;

import org.jspecify.annotations.NullMarked;
