package io.quorate.node.metadata;

import java.net.ConnectException;
import java.net.SocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;

/** Mutual TLS between controllers. */
public interface GroupTls {

    /** Returns an engine whose handshake succeeds only with that controller; empty if this node has no certificate. */
    Optional<SSLEngine> clientEngine(String controllerId);

    /**
     * Permits a plaintext connection after a failed handshake.
     *
     * @throws ConnectException if that is not allowed, with a message for the operator
     */
    void fallBackToPlaintext(String controllerId, Throwable failure) throws ConnectException;

    /** Returns an engine for an incoming TLS connection; empty if this node has no certificate. */
    Optional<SSLEngine> serverEngine();

    boolean allowsPlaintext();

    /** Whether an incoming connection may be plaintext. */
    boolean acceptsPlaintext(SocketAddress remote, SocketAddress local);

    /** Whether the session's client certificate belongs to that controller. */
    boolean authenticates(SSLSession session, String controllerId);

    /** Reports a rejected incoming connection. */
    void rejected(SocketAddress from, Throwable failure);
}
