package io.quorate.node.wiring;

import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Security;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Software;
import io.quorate.http.exchange.Certificates;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.outgoing.Dialer;
import io.quorate.node.metadata.GroupTls;
import io.quorate.node.peer.PeerTls;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.tls.NodeTls;
import io.quorate.platform.tls.Subject;
import io.quorate.platform.tls.Subject.Kind;
import io.quorate.platform.tls.TlsConnector;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.net.ClientSSLOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Adapts a node's optional {@link NodeTls} to the interfaces of the HTTP, Redis, peer and Raft adapters. */
public record SecureLinks(Optional<NodeTls> nodeTls, boolean isProtected) implements Certificates {

    private static final String HTTP_REJECTION = "This port requires TLS. Use https instead of http.";

    private static final Bytes REDIS_REJECTION =
            Bytes.utf8("-ERR this port takes TLS alone: use rediss:// or redis-cli --tls\r\n");

    /**
     * Sets up TLS for this node. Call before opening ports.
     *
     * @param required a marker file that exists while TLS is required
     * @param strict whether TLS is required until the cluster's access rules arrive
     */
    public static SecureLinks of(Optional<NodeTls> nodeTls, Subject self, Path required, boolean strict)
            throws StartupException {
        if (nodeTls.isEmpty() && (strict || Files.exists(required))) {
            throw new StartupException(
                    "TLS is required between nodes. Set TLS_DIR to a directory with the certificate of " + self
                            + " (create it with 'quorate cert')"
                            + (strict
                                    ? ", or set CONTROLLER to an http address."
                                    : ". If TLS is no longer required, remove " + required + "."));
        }
        if (nodeTls.isPresent()) {
            nodeTls.get().join(self, required, strict);
        }
        return new SecureLinks(nodeTls, false);
    }

    /** Like {@link #of}, for a node with REQUIRE_AUTH. See {@link NodeTls#neverDowngrade}. */
    public static SecureLinks authenticated(NodeTls tls, Subject self, Path required, boolean strict, boolean isNew)
            throws StartupException {
        try {
            tls.neverDowngrade(required, isNew);
        } catch (IOException failed) {
            throw new StartupException("Cannot write " + required + " (" + failed + "). Check the disk.", failed);
        }
        return of(Optional.of(tls), self, required, strict);
    }

    /** Enables TLS on a new HTTP connection. */
    public void enableHttpTls(ChannelPipeline pipeline) {
        nodeTls.ifPresent(
                tls -> tls.addTlsDetector(pipeline, Problems.rawResponse(ProblemException.badRequest(HTTP_REJECTION))));
    }

    /** Enables TLS on a new Redis connection. */
    public void enableRedisTls(ChannelPipeline pipeline) {
        nodeTls.filter(NodeTls::servesClients).ifPresent(tls -> tls.addTlsDetector(pipeline, REDIS_REJECTION));
    }

    /** Returns what enables TLS on a new connection to a Redis port with its own rule. The node must have a certificate. */
    public Consumer<ChannelPipeline> redisTls(boolean allowsPlaintext) {
        return pipeline -> nodeTls.orElseThrow().addTlsDetector(pipeline, REDIS_REJECTION, allowsPlaintext);
    }

    /** Returns the links with PROTECTED_MODE, with which a node on another machine needs a certificate. */
    public SecureLinks protectedMode(boolean isOn) {
        return new SecureLinks(nodeTls, isOn);
    }

    /** Returns the dialer for requests to controllers. */
    public Dialer controllers() {
        return dialer(Subject::isController);
    }

    /** Returns the dialer for requests to controllers and workers. */
    public Dialer nodes() {
        return dialer(subject -> subject.kind() != Kind.USER);
    }

    private Dialer dialer(Predicate<Subject> expected) {
        return nodeTls.<Dialer>map(tls -> new TlsDialer(tls.connector(expected), tls.serverName()))
                .orElse(Dialer.PLAINTEXT);
    }

    private record TlsDialer(TlsConnector connector, Optional<String> serverName) implements Dialer {
        @Override
        public Future<HttpClientRequest> dial(
                String address, Function<Optional<ClientSSLOptions>, Future<HttpClientRequest>> attempt) {
            return connector.open(address, attempt);
        }
    }

    /** Returns the mTLS policy of incoming and outgoing peer links. */
    public PeerTls peers() {
        return new PeerTls(nodeTls, isProtected);
    }

    /** Returns the mTLS policy of Raft traffic between controllers. */
    public GroupTls group() {
        return new GroupTls(nodeTls, isProtected);
    }

    @Override
    public Optional<String> userAt(ChannelPipeline pipeline) {
        return Subject.at(pipeline)
                .filter(subject -> subject.kind() == Kind.USER)
                .map(Subject::name);
    }

    @Override
    public boolean isController(ChannelPipeline pipeline) {
        return Subject.at(pipeline).filter(Subject::isController).isPresent();
    }

    @Override
    public boolean hasNodeCertificate(ChannelPipeline pipeline) {
        return Subject.at(pipeline)
                .filter(subject -> subject.kind() != Kind.USER)
                .isPresent();
    }

    @Override
    public boolean isNode(ChannelPipeline pipeline) {
        return Subject.at(pipeline)
                .map(subject -> subject.kind() != Kind.USER)
                .orElseGet(() -> trustsWithoutCertificate(pipeline));
    }

    private boolean trustsWithoutCertificate(ChannelPipeline pipeline) {
        Channel channel = pipeline.channel();
        return group().acceptsPlaintext(channel.remoteAddress(), channel.localAddress());
    }

    /** Whether plaintext connections between nodes are rejected. */
    public boolean isRequired() {
        return nodeTls.filter(NodeTls::required).isPresent();
    }

    /** Requires TLS whenever the cluster requires authentication. */
    public void applyAccessRules(AccessRules rules) {
        nodeTls.ifPresent(tls -> tls.require(rules.security() == Security.REQUIRED));
    }

    /** The version, feature level and TLS readiness that this node reports. */
    public Software software() {
        return new Software(
                Release.SOFTWARE.version(),
                Release.SOFTWARE.level(),
                nodeTls.filter(NodeTls::ready).isPresent());
    }

    /** Whether the connection's peer may send heartbeats for that worker. */
    public boolean mayReport(ChannelPipeline pipeline, String worker) {
        return Subject.at(pipeline)
                .filter(subject -> subject.kind() == Kind.WORKER || subject.kind() == Kind.NODE)
                .map(subject -> subject.name().equals(LoopId.processOf(worker).id()))
                .orElseGet(() -> trustsWithoutCertificate(pipeline));
    }

    @Override
    public Optional<Instant> imminentExpiry() {
        return nodeTls.flatMap(NodeTls::expiresSoon);
    }
}
