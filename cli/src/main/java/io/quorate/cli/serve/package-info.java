/**
 * The node of {@code quorate serve}: a controller and a worker in one process and one data directory.
 *
 * <p>{@code DirectoryOwner} and {@code DirectoryState} determine what earlier starts have left, and {@code DirectoryStart} acts on
 * it. {@code Founding} decides whether a new node creates a cluster, {@link io.quorate.cli.serve.NodeFile} stores who the node is, {@link io.quorate.cli.serve.ServePlan} derives the
 * settings of both parts, and {@link io.quorate.cli.serve.ServeNode} runs them.
 */
@NullMarked
package io.quorate.cli.serve;

import org.jspecify.annotations.NullMarked;
