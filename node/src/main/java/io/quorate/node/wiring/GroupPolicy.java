package io.quorate.node.wiring;

import io.quorate.node.metadata.GroupTls;
import io.quorate.platform.net.Origin;
import io.quorate.platform.tls.NodeTls;
import io.quorate.platform.tls.Subject;
import io.quorate.platform.tls.TlsConnector;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;

/** Whom a controller accepts on its Raft port. The components are those of {@link PeerPolicy}. */
public record GroupPolicy(Optional<NodeTls> tls, boolean isProtected) implements GroupTls {
    private Optional<TlsConnector> to(String controllerId) {
        return tls.map(own -> own.connector(peer -> isController(peer, controllerId)));
    }

    private static boolean isController(Subject peer, String id) {
        return peer.covers(new Subject(Subject.Kind.CONTROLLER, id));
    }

    @Override
    public Optional<SSLEngine> clientEngine(String controllerId) {
        return to(controllerId).flatMap(TlsConnector::engine);
    }

    @Override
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

    @Override
    public Optional<SSLEngine> serverEngine() {
        return tls.filter(NodeTls::ready).map(NodeTls::engine);
    }

    @Override
    public boolean allowsPlaintext() {
        return tls.filter(NodeTls::required).isEmpty();
    }

    @Override
    public boolean acceptsPlaintext(SocketAddress remote, SocketAddress local) {
        return allowsPlaintext() && (!isProtected || Origin.isThisMachine(remote, local));
    }

    @Override
    public boolean authenticates(SSLSession session, String controllerId) {
        return Subject.of(session)
                .filter(peer -> isController(peer, controllerId))
                .isPresent();
    }

    @Override
    public void rejected(SocketAddress from, Throwable failure) {
        tls.ifPresent(own -> own.rejected(from, failure));
    }
}
