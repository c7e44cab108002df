package io.quorate.platform.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.quorate.api.Bytes;
import io.quorate.platform.files.Directories;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's TLS state, for its listeners and its connections to other nodes. Thread-safe.
 *
 * <p>Each port accepts both TLS and plaintext until TLS is required. A node of {@code quorate serve} always requires it
 * of other nodes, and has its own rule for clients. If it has a {@link ClusterSecret}, its files are only for clients.
 */
public final class NodeTls {
    private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);

    private final Optional<CertificateFiles> files;
    private final Optional<NodeCertificate> derived;
    private final Plaintext plaintext;
    private final ChannelGroup plaintextChannels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final RateLimit rejections = new RateLimit(Duration.ofSeconds(10));
    private final HandshakeQueue clientHandshakes = new HandshakeQueue();
    private final HandshakeQueue peerHandshakes = new HandshakeQueue();
    private volatile Optional<Subject> self = Optional.empty();
    private Optional<Path> marker = Optional.empty();
    private volatile boolean required;
    private boolean staysRequired;

    /** Who may connect without TLS. */
    private enum Plaintext {
        ALL_UNTIL_REQUIRED,
        CLIENTS,
        NOBODY
    }

    private NodeTls(Optional<CertificateFiles> files, Optional<NodeCertificate> derived, Plaintext plaintext) {
        this.files = files;
        this.derived = derived;
        this.plaintext = plaintext;
    }

    /**
     * Loads the certificate and its key from the directory.
     *
     * @param host the host name or IP address advertised to clients, if known
     */
    public static NodeTls with(Path directory, Optional<String> host) throws InvalidCertificateException {
        NodeTls tls = new NodeTls(
                Optional.of(CertificateFiles.in(directory, false)), Optional.empty(), Plaintext.ALL_UNTIL_REQUIRED);
        host.ifPresent(name -> tls.checkHost(name, "ADDRESS"));
        return tls;
    }

    /**
     * Returns the state that both parts of a node of {@code quorate serve} share.
     *
     * @param secret if it is empty, the files must have the certificate of the node
     */
    public static NodeTls ofNode(
            String id, Optional<ClusterSecret> secret, Optional<CertificateFiles> files, boolean clientsNeedTls)
            throws InvalidCertificateException {
        NodeTls tls = new NodeTls(
                files,
                secret.isPresent() ? Optional.of(secret.get().issue(id)) : Optional.empty(),
                clientsNeedTls ? Plaintext.NOBODY : Plaintext.CLIENTS);
        tls.self = Optional.of(new Subject(Subject.Kind.NODE, id));
        tls.required = true;
        tls.staysRequired = true;
        return tls;
    }

    /** Logs a warning unless the certificate for clients covers a host that the setting advertises. */
    public void checkHost(String host, String setting) {
        files.ifPresent(own -> own.checkHost(host, setting));
    }

    /**
     * Enables mTLS with other nodes if the certificate identifies this node. Call before opening ports.
     *
     * @param file a marker that exists while TLS is required, so that the requirement survives a restart
     * @param strict whether TLS is required until {@link #require} changes that
     * @throws InvalidCertificateException if TLS is required and the certificate does not identify this node
     */
    public synchronized void join(Subject part, Path file, boolean strict) throws InvalidCertificateException {
        if (plaintext != Plaintext.ALL_UNTIL_REQUIRED) {
            if (!Files.exists(file)) {
                persist(file, true);
            }
            return;
        }
        self = Optional.of(part);
        marker = Optional.of(file);
        required = strict || Files.exists(file);
        Optional<String> mismatch = certificate().identityMismatch(part);
        if (mismatch.isPresent()) {
            String line =
                    "The certificate in " + files.orElseThrow().location + " cannot be used for mTLS between nodes: "
                            + mismatch.get() + ". Create a node certificate with 'quorate cert " + part + "'";
            if (required) {
                throw new InvalidCertificateException(
                        line + ". The cluster requires TLS; if it no longer does, remove " + file + ".");
            }
            LOG.warn("{}.", line);
        }
    }

    /** The certificate to present to other nodes; empty if it does not identify this node. */
    Optional<NodeCertificate> nodeCertificate() {
        if (derived.isPresent()) {
            return derived;
        }
        NodeCertificate now = certificate();
        return self.filter(known -> now.identityMismatch(known).isEmpty()).map(_ -> now);
    }

    private NodeCertificate certificate() {
        return derived.orElseGet(() -> files.orElseThrow().current());
    }

    boolean hasSecret() {
        return derived.isPresent();
    }

    /** The TLS server name with which to connect to the HTTP port of another node, if that matters. */
    public Optional<String> serverName() {
        return derived.map(_ -> ClusterSecret.SERVER_NAME);
    }

    /** Whether clients can connect over TLS. */
    public boolean servesClients() {
        return files.isPresent();
    }

    /** Whether this node can use mTLS with other nodes. */
    public boolean ready() {
        return nodeCertificate().isPresent();
    }

    /** Whether plaintext connections between nodes are rejected. */
    public boolean required() {
        return required;
    }

    /** Requires TLS, closing all plaintext connections, or allows plaintext again. Persists across restarts. */
    public synchronized void require(boolean now) {
        if (now == required || (staysRequired && !now)) {
            return;
        }
        required = now;
        marker.ifPresent(file -> persist(file, now));
        if (now) {
            LOG.info("TLS is now required; closing {} plaintext connections", plaintextChannels.size());
            var _ = plaintextChannels.close();
        } else {
            LOG.info("TLS is no longer required");
        }
    }

    /**
     * Never allows plaintext again once TLS is required. Call before {@link #join}.
     *
     * @param isNew whether the node has not been part of a cluster, so that it requires TLS at once. Any other node may
     *     have peers that are still to be restarted with their certificates.
     */
    public synchronized void neverDowngrade(Path file, boolean isNew) throws IOException {
        staysRequired = true;
        if (isNew) {
            Files.write(file, new byte[0]);
            Directories.sync(file.resolveSibling("."));
        }
    }

    private static void persist(Path file, boolean required) {
        try {
            if (required) {
                Files.write(file, new byte[0]);
            } else {
                Files.deleteIfExists(file);
            }
            Directories.sync(file.resolveSibling("."));
        } catch (IOException e) {
            LOG.warn("Cannot persist whether TLS is required: {}", e.toString());
        }
    }

    /** Returns whether plaintext is allowed, and if so tracks the channel for closing when TLS becomes required. */
    public boolean allowPlaintext(Channel channel) {
        plaintextChannels.add(channel);
        boolean allowed = !required;
        if (!allowed) {
            plaintextChannels.remove(channel);
        }
        return allowed;
    }

    /**
     * Enables TLS detection on a new connection to a port for clients.
     *
     * @param rejection sent to plaintext clients, in the port's protocol, when TLS is required
     */
    public void addTlsDetector(ChannelPipeline pipeline, Bytes rejection) {
        addDetector(pipeline, rejection, channel -> switch (plaintext) {
            case ALL_UNTIL_REQUIRED -> allowPlaintext(channel);
            case CLIENTS -> true;
            case NOBODY -> false;
        });
    }

    /** Like {@link #addTlsDetector(ChannelPipeline, Bytes)}, for a port that always or never accepts plaintext. */
    public void addTlsDetector(ChannelPipeline pipeline, Bytes rejection, boolean allowsPlaintext) {
        addDetector(pipeline, rejection, _ -> allowsPlaintext);
    }

    private void addDetector(ChannelPipeline pipeline, Bytes rejection, Predicate<Channel> allowsPlaintext) {
        SslContext usual = files.map(CertificateFiles::current)
                .orElseGet(derived::orElseThrow)
                .context();
        Optional<SslContext> ofNodes = files.flatMap(_ -> derived).map(NodeCertificate::context);
        if (ofNodes.isPresent()) {
            pipeline.channel()
                    .attr(Subject.TRUSTED_KINDS)
                    .set(files.orElseThrow().isDirectory() ? Set.of(Subject.Kind.USER) : Set.of());
            pipeline.channel().attr(Subject.NAMES_USER).set(files.orElseThrow().namesUsers());
        }
        pipeline.addFirst("tls", new TlsDetector(this, clientHandshakes, usual, ofNodes, allowsPlaintext, rejection));
    }

    /** Enables TLS detection on a new connection to the peer port. */
    public void addPeerDetector(ChannelPipeline pipeline) {
        pipeline.addFirst(
                "tls",
                new TlsDetector(
                        this,
                        peerHandshakes,
                        certificate().context(),
                        Optional.empty(),
                        this::allowPlaintext,
                        Bytes.EMPTY));
    }

    /** Returns a server engine that requires a client certificate, for use outside Vert.x. */
    public SSLEngine engine() {
        SSLEngine engine = certificate().context().newEngine(ByteBufAllocator.DEFAULT);
        engine.setNeedClientAuth(true);
        return engine;
    }

    /** Returns a connector that accepts only the expected server identities. */
    public TlsConnector connector(Predicate<Subject> expected) {
        return new TlsConnector(this, expected);
    }

    /** Logs a rejected connection. Rate-limited, because any client can trigger it. */
    public void rejected(SocketAddress from, String why) {
        if (rejections.tryAcquire()) {
            LOG.info("Rejected a connection from {}: {}", from, why);
        }
    }

    /** Logs a failed handshake if a certificate caused it. */
    public void rejected(SocketAddress from, Throwable failure) {
        HandshakeFailure.of(failure).ifPresent(why -> rejected(from, why));
    }

    /** The expiry time of the certificate in the files, if there are any. One from a secret never expires. */
    public Instant expiresAt() {
        return files.map(CertificateFiles::expiresAt)
                .orElseGet(() -> certificate().expiresAt());
    }

    /** Returns the expiry time if it is within 30 days. */
    public Optional<Instant> expiresSoon() {
        return files.flatMap(CertificateFiles::expiresSoon);
    }

    /** Reloads the files now if they have changed. */
    void reload() {
        files.ifPresent(CertificateFiles::reload);
    }
}
