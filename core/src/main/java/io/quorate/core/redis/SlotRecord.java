package io.quorate.core.redis;

import java.util.List;

/**
 * The stored replies to consecutive units of a request, logged in the same entry as their changes. A request that spans
 * several entries has a chain of these records, each stored under the index of its first unit, so a new leader finds
 * exactly the units whose entries survived.
 *
 * @param sequence the request's number in its slot
 * @param isLast whether no attempt may run further units
 * @param hasPublished whether these units or earlier ones of the request published a message
 */
public record SlotRecord(long sequence, boolean isLast, boolean hasPublished, List<Reply> replies) {}
