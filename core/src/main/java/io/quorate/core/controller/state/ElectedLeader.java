package io.quorate.core.controller.state;

import io.quorate.core.cluster.Member;

/**
 * The leader of a term. A term has at most one.
 *
 * @param incarnation the only incarnation that may lead; the worker loses the leadership when it restarts
 */
public record ElectedLeader(Member leader, long incarnation) {}
