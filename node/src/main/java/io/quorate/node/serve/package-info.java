/**
 * The node of {@code quorate serve}: a controller and a worker in one process and one data directory.
 *
 * <p>{@code Founding} decides whether a new node creates a cluster, {@link io.quorate.node.serve.ServePlan} derives the
 * settings of both parts, and {@link io.quorate.node.serve.ServeNode} runs them.
 */
@NullMarked
package io.quorate.node.serve;

import org.jspecify.annotations.NullMarked;
