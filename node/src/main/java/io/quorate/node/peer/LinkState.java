package io.quorate.node.peer;

/** The state of the outgoing connection to a peer. */
public sealed interface LinkState {
    /** The handshake succeeded and messages can flow. */
    record Connected(PeerIdentity identity) implements LinkState {}

    /**
     * The connection was lost, discarding its queue, or an attempt failed for a reason not listed below.
     *
     * @param reason one line for the log
     */
    record Disconnected(String reason) implements LinkState {}

    /** The connection was closed, discarding its queue, because nothing arrived within the read timeout. */
    record TimedOut() implements LinkState {}

    /** Connection refused: the host is up but nothing listens on the port. A strong sign that the peer has failed. */
    record Refused() implements LinkState {}

    /**
     * One side rejected the handshake.
     *
     * @param detail one line for the log
     */
    record Rejected(RejectReason reason, String detail) implements LinkState {}
}
