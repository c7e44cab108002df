/**
 * The RDB snapshots of a node (ADR 126). {@link io.quorate.node.snapshot.NodeSnapshots} decides when one is due, and {@link
 * io.quorate.node.snapshot.SnapshotWriter} runs an export inside the process.
 */
@NullMarked
package io.quorate.node.snapshot;

import org.jspecify.annotations.NullMarked;
