package io.quorate.storage.store;

import io.quorate.core.port.ReplicaMeta;

/**
 * The stored metadata of a replica.
 *
 * @param keyGeneration the prefix under which its keys are stored; 0 in a store that needs none
 */
public record ReplicaState(ReplicaMeta meta, int keyGeneration) {}
