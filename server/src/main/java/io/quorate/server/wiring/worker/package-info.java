/**
 * The wiring of a worker. {@link io.quorate.server.wiring.worker.WorkerNode} starts and stops it, {@link
 * io.quorate.server.wiring.worker.WorkerLoop} drives the core, and {@link io.quorate.server.wiring.worker.WorkerDisk}
 * opens the log and the store.
 */
@NullMarked
package io.quorate.server.wiring.worker;

import org.jspecify.annotations.NullMarked;
