package io.quorate.server.metadata;

import java.net.ConnectException;
import java.net.SocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;

/** How controllers show each other who they are. */
public interface GroupTls {
    /** For a controller without a certificate, which believes what others say. */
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

    /** For a connection to a controller, whose handshake fails if another process answers; empty if it has to be plain. */
    Optional<SSLEngine> clientEngine(String controllerId);

    /**
     * A handshake with a controller has failed, and the connection is to be plain instead.
     *
     * @throws ConnectException when it may not be; with a line that says why and what to do
     */
    void fallBackToPlaintext(String controllerId, Throwable failure) throws ConnectException;

    /** For who has dialled, and begins with TLS; empty if this controller does not speak it. */
    Optional<SSLEngine> serverEngine();

    /** Whether connections may be plain. */
    boolean allowsPlaintext();

    /** Whether the one who has dialled is that controller. */
    boolean authenticates(SSLSession session, String controllerId);

    /** Somebody has dialled and is turned away. */
    void rejected(SocketAddress from, Throwable failure);
}
