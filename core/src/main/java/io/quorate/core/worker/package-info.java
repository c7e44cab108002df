/**
 * A worker around its replicas. {@code WorkerCore} takes every input. {@code Gateway} brings clients' requests to the
 * leaders of their keys, here or elsewhere; {@code DirectiveHandler} and {@code ReplicationHandler} hand messages to replicas;
 * {@code Checkpoint} lets the shared log forget.
 */
@NullMarked
package io.quorate.core.worker;

import org.jspecify.annotations.NullMarked;
