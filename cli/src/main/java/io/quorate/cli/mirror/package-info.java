/**
 * Asynchronous replication between two clusters.
 *
 * <p>Watches and listings only identify the keys to examine. {@link io.quorate.cli.mirror.Reconciler} reads each such
 * key in both clusters, and compares the versions with the key's {@link io.quorate.cli.mirror.CommonAncestor} to find which
 * side changed. It therefore finds changes that no watch reported, including deletions, after an outage of any length.
 */
@NullMarked
package io.quorate.cli.mirror;

import org.jspecify.annotations.NullMarked;
