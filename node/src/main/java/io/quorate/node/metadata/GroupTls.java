package io.quorate.node.metadata;

import io.quorate.platform.net.Origin;
import io.quorate.platform.tls.NodeTls;
import io.quorate.platform.tls.Subject;
import io.quorate.platform.tls.TlsConnector;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;

/**
 * Mutual TLS between controllers: whom a controller accepts on its Raft port.
 *
 * @param tls empty for plaintext
 * @param isProtected whether only this machine may connect without a certificate
 */
public record GroupTls(Optional<NodeTls> tls, boolean isProtected) {
    private Optional<TlsConnector> to(String controllerId) {
        return tls.map(own -> own.connector(peer -> isController(peer, controllerId)));
    }

    private static boolean isController(Subject peer, String id) {
        return peer.covers(new Subject(Subject.Kind.CONTROLLER, id));
    }

    /** Returns an engine whose handshake succeeds only with that controller; empty if this node has no certificate. */
    public Optional<SSLEngine> clientEngine(String controllerId) {
        return to(controllerId).flatMap(TlsConnector::engine);
    }

    /**
     * Permits a plaintext connection after a failed handshake.
     *
     * @throws ConnectException if that is not allowed, with a message for the operator
     */
    public void fallBackToPlaintext(String controllerId, Throwable failure) throws ConnectException {
        Optional<Throwable> cause = to(controllerId)
                .filter(connector -> !connector.mayFallBackToPlaintext("controller " + controllerId, failure))
                .map(connector -> connector.explain(failure));
        if (cause.isPresent()) {
            ConnectException error = new ConnectException(cause.get().getMessage());
            error.initCause(cause.get());
            throw error;
        }
    }

    /** Returns an engine for an incoming TLS connection; empty if this node has no certificate. */
    public Optional<SSLEngine> serverEngine() {
        return tls.filter(NodeTls::ready).map(NodeTls::engine);
    }

    public boolean allowsPlaintext() {
        return tls.filter(NodeTls::required).isEmpty();
    }

    /** Whether an incoming connection may be plaintext. */
    public boolean acceptsPlaintext(SocketAddress remote, SocketAddress local) {
        return allowsPlaintext() && (!isProtected || Origin.isThisMachine(remote, local));
    }

    /** Whether the session's client certificate belongs to that controller. */
    public boolean authenticates(SSLSession session, String controllerId) {
        return Subject.of(session)
                .filter(peer -> isController(peer, controllerId))
                .isPresent();
    }

    /** Reports a rejected incoming connection. */
    public void rejected(SocketAddress from, Throwable failure) {
        tls.ifPresent(own -> own.rejected(from, failure));
    }
}
