/**
 * The RDB snapshots of a node (ADR 126). {@link io.quorate.cli.snapshot.NodeSnapshots} decides when one is due, and {@link
 * io.quorate.cli.snapshot.SnapshotWriter} runs an export inside the process.
 */
@NullMarked
package io.quorate.cli.snapshot;

import org.jspecify.annotations.NullMarked;
