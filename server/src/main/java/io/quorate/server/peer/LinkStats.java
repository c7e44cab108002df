package io.quorate.server.peer;

/** Unused; see {@link PeerLinks#stats}. */
public record LinkStats() {}
