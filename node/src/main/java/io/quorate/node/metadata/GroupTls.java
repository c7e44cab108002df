package io.quorate.node.metadata;

import java.net.ConnectException;
import java.net.SocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;

/** Mutual TLS between controllers. */
public interface GroupTls {
    /** For a controller without a certificate: plaintext only, and peers are not authenticated. */
    GroupTls NONE = new GroupTls() {
        @Override
        public Optional<SSLEngine> clientEngine(String controllerId) {
            return Optional.empty();
        }

        @Override
        public Optional<SSLEngine> serverEngine() {
            return Optional.empty();
        }

        @Override
        public boolean allowsPlaintext() {
            return true;
        }

        @Override
        public boolean authenticates(SSLSession session, String controllerId) {
            return false;
        }

        @Override
        public void fallBackToPlaintext(String controllerId, Throwable failure) {}

        @Override
        public void rejected(SocketAddress from, Throwable failure) {}
    };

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
    default boolean acceptsPlaintext(SocketAddress remote, SocketAddress local) {
        return allowsPlaintext();
    }

    /** Whether the session's client certificate belongs to that controller. */
    boolean authenticates(SSLSession session, String controllerId);

    /** Reports a rejected incoming connection. */
    void rejected(SocketAddress from, Throwable failure);
}
