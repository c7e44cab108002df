package io.quorate.core.redis;

import java.util.List;

/**
 * The stored replies to consecutive atomic commands of a request, logged in the same entry as their changes. A request
 * that spans several entries has a chain of these records, each stored under the index of its first atomic command, so
 * a new leader finds exactly the atomic commands whose entries survived.
 *
 * @param sequence the request's number in its retry session
 * @param isLast whether no attempt may run further atomic commands
 * @param hasPublished whether these atomic commands or earlier ones of the request published a message
 */
public record RetryRecord(long sequence, boolean isLast, boolean hasPublished, List<Reply> replies) {}
