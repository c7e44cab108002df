package io.quorate.core.cluster;

import java.util.UUID;

/**
 * A worker together with its disk. The same worker with another disk is a different member.
 *
 * @param worker the worker's ID
 * @param disk the UUID stored in its data directory
 */
public record Member(String worker, UUID disk) {}
