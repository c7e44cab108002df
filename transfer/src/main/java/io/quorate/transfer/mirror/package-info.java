/**
 * Asynchronous replication between two clusters.
 *
 * <p>Watches and listings only identify the keys to examine. {@link io.quorate.transfer.mirror.Reconciler} reads each such
 * key in both clusters, and compares the versions with the key's {@link io.quorate.transfer.mirror.CommonAncestor} to find which
 * side changed. It therefore finds changes that no watch reported, including deletions, after an outage of any length.
 */
@NullMarked
package io.quorate.transfer.mirror;

import org.jspecify.annotations.NullMarked;
