package io.quorate.server.wiring;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Security;
import io.quorate.core.cluster.Software;
import io.quorate.server.http.exchange.Certificates;
import io.quorate.server.http.exchange.ProblemException;
import io.quorate.server.http.exchange.Problems;
import io.quorate.server.http.outgoing.Dialer;
import io.quorate.server.metadata.GroupTls;
import io.quorate.server.peer.HostPort;
import io.quorate.server.peer.PeerIdentity;
import io.quorate.server.peer.PeerRole;
import io.quorate.server.peer.PeerTls;
import io.quorate.server.tls.InvalidCertificateException;
import io.quorate.server.tls.NodeTls;
import io.quorate.server.tls.Subject;
import io.quorate.server.tls.Subject.Kind;
import io.quorate.server.tls.TlsConnector;
import io.vertx.core.Future;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.NetSocket;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;

/** How a process and the others of its cluster show each other who they are, as each adapter needs it. */
public final class SecureLinks implements Certificates {
    private final Optional<NodeTls> nodeTls;

    private SecureLinks(Optional<NodeTls> nodeTls) {
        this.nodeTls = nodeTls;
    }

    private static final String HTTP_REJECTION = "This port takes TLS alone: ask it with https instead of http.";

    private static final Bytes REDIS_REJECTION =
            Bytes.utf8("-ERR this port takes TLS alone: use rediss:// or redis-cli --tls\r\n");

    /**
     * Begins to talk to others as this part of the cluster, before ports are opened.
     *
     * @param required a file in the data folder that is there while TLS is required
     * @param strict whether it is until the cluster says otherwise
     */
    public static SecureLinks of(Optional<NodeTls> nodeTls, Subject self, Path required, boolean strict)
            throws StartupException {
        if (nodeTls.isEmpty() && (strict || Files.exists(required))) {
            throw new StartupException("Other processes are to be reached by TLS alone: set TLS_DIR to a folder"
                    + " with the certificate of " + self + ", which 'quorate cert' makes"
                    + (strict
                            ? ", or CONTROLLER to an address with http."
                            : "; should that be over, remove " + required + "."));
        }
        try {
            if (nodeTls.isPresent()) {
                nodeTls.get().join(self, required, strict);
            }
            return new SecureLinks(nodeTls);
        } catch (InvalidCertificateException refused) {
            throw new StartupException(String.valueOf(refused.getMessage()), refused);
        }
    }

    /** Lets who opens a connection for HTTP begin with TLS. */
    public void offerHttp(ChannelPipeline pipeline) {
        nodeTls.ifPresent(
                tls -> tls.offer(pipeline, Problems.rawResponse(ProblemException.badRequest(HTTP_REJECTION))));
    }

    /** Lets a Redis client begin with TLS. */
    public void offerRedis(ChannelPipeline pipeline) {
        nodeTls.ifPresent(tls -> tls.offer(pipeline, REDIS_REJECTION));
    }

    /** For requests to controllers. */
    public Dialer controllers() {
        return dialling(subject -> subject.kind() == Kind.CONTROLLER);
    }

    /** For requests to controllers and workers. */
    public Dialer nodes() {
        return dialling(subject -> subject.kind() != Kind.USER);
    }

    private Dialer dialling(Predicate<Subject> expected) {
        return nodeTls.<Dialer>map(tls -> tls.connector(expected)::open).orElse(Dialer.PLAINTEXT);
    }

    /** For links to workers, and those that others open to this one. */
    public PeerTls peers() {
        return nodeTls.<PeerTls>map(Peers::new).orElse(PeerTls.NONE);
    }

    /** For the group of controllers. */
    public GroupTls group() {
        return nodeTls.<GroupTls>map(Group::new).orElse(GroupTls.NONE);
    }

    @Override
    public Optional<String> userAt(ChannelPipeline pipeline) {
        return Subject.at(pipeline)
                .filter(subject -> subject.kind() == Kind.USER)
                .map(Subject::name);
    }

    @Override
    public boolean isController(ChannelPipeline pipeline) {
        return Subject.at(pipeline)
                .filter(subject -> subject.kind() == Kind.CONTROLLER)
                .isPresent();
    }

    @Override
    public boolean isNode(ChannelPipeline pipeline) {
        return Subject.at(pipeline).map(subject -> subject.kind() != Kind.USER).orElse(!isRequired());
    }

    /** Whether nobody is talked to in plain. */
    public boolean isRequired() {
        return nodeTls.filter(NodeTls::required).isPresent();
    }

    /** Requires TLS as long as the cluster requires a sign-in. */
    public void follow(AccessRules rules) {
        nodeTls.ifPresent(tls -> tls.require(rules.security() == Security.REQUIRED));
    }

    /** What this process runs, as it tells others. */
    public Software software() {
        return new Software(
                Release.SOFTWARE.version(),
                Release.SOFTWARE.level(),
                nodeTls.filter(NodeTls::ready).isPresent());
    }

    /** Whether the one at the other end may report for that worker. */
    public boolean mayReport(ChannelPipeline pipeline, String worker) {
        return Subject.at(pipeline)
                .filter(subject -> subject.kind() == Kind.WORKER)
                .map(subject -> subject.name().equals(worker))
                .orElse(!isRequired());
    }

    @Override
    public Optional<Instant> imminentExpiry() {
        return nodeTls.flatMap(NodeTls::expiresSoon);
    }

    private record Peers(NodeTls tls) implements PeerTls {
        @Override
        public Future<NetSocket> dial(
                String peerId, HostPort address, Function<Optional<ClientSSLOptions>, Future<NetSocket>> attempt) {
            TlsConnector calls = tls.connector(new Subject(Kind.WORKER, peerId)::equals);
            return calls.open(address.toString(), attempt).compose(this::admitted);
        }

        private Future<NetSocket> admitted(NetSocket socket) {
            if (socket.isSsl() || tls.allowPlaintext(pipeline(socket).channel())) {
                return Future.succeededFuture(socket);
            }
            return socket.close().transform(_ -> Future.failedFuture("TLS is required since a moment ago"));
        }

        private static ChannelPipeline pipeline(NetSocket socket) {
            return ((NetSocketInternal) socket).channelHandlerContext().pipeline();
        }

        @Override
        public void accept(ChannelPipeline pipeline) {
            if (tls.ready()) {
                tls.offer(pipeline, Bytes.EMPTY);
            }
        }

        @Override
        public Optional<String> verifyIdentity(ChannelPipeline pipeline, PeerIdentity said) {
            if (pipeline.get(SslHandler.class) == null) {
                return tls.required() ? Optional.of("TLS is required: start it with TLS_DIR") : Optional.empty();
            }
            Subject self = new Subject(said.role() == PeerRole.WORKER ? Kind.WORKER : Kind.CONTROLLER, said.id());
            Optional<Subject> presented = Subject.at(pipeline);
            return presented.equals(Optional.of(self))
                    ? Optional.empty()
                    : Optional.of("it says to be " + self + " and shows "
                            + presented
                                    .map(subject -> "the certificate of " + subject)
                                    .orElse("no certificate"));
        }
    }

    private record Group(NodeTls tls) implements GroupTls {
        private TlsConnector to(String controllerId) {
            return tls.connector(new Subject(Kind.CONTROLLER, controllerId)::equals);
        }

        @Override
        public Optional<SSLEngine> clientEngine(String controllerId) {
            return to(controllerId).engine();
        }

        @Override
        public void fallBackToPlaintext(String controllerId, Throwable failure) throws ConnectException {
            if (!to(controllerId).mayFallBackToPlaintext("controller " + controllerId, failure)) {
                Throwable said = TlsConnector.said(failure);
                ConnectException refused = new ConnectException(said.getMessage());
                refused.initCause(said);
                throw refused;
            }
        }

        @Override
        public Optional<SSLEngine> serverEngine() {
            return tls.ready() ? Optional.of(tls.engine()) : Optional.empty();
        }

        @Override
        public boolean allowsPlaintext() {
            return !tls.required();
        }

        @Override
        public boolean authenticates(SSLSession session, String controllerId) {
            return Subject.of(session).equals(Optional.of(new Subject(Kind.CONTROLLER, controllerId)));
        }

        @Override
        public void rejected(SocketAddress from, Throwable failure) {
            tls.rejected(from, failure);
        }
    }
}
