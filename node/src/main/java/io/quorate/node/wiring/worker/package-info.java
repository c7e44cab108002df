/**
 * The wiring of a worker. {@link io.quorate.node.wiring.worker.WorkerNode} starts and stops it, {@link
 * io.quorate.node.wiring.worker.WorkerLoop} drives the core, and {@link io.quorate.node.wiring.worker.WorkerDisk}
 * opens the log and the store.
 */
@NullMarked
package io.quorate.node.wiring.worker;

import org.jspecify.annotations.NullMarked;
