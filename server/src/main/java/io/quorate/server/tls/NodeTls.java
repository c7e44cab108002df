package io.quorate.server.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.quorate.api.Bytes;
import io.quorate.server.files.Directories;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's TLS state, for its listeners and its connections to other nodes. Thread-safe.
 *
 * <p>Each port accepts both TLS and plaintext until TLS is required. Certificates are reloaded without a restart: a new
 * connection triggers a background check of the files, and later connections use the new certificate. Open connections
 * are unaffected.
 */
public final class NodeTls {
    private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);
    private static final long RELOAD_CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long REJECTION_LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long EXPIRY_WARNING_INTERVAL_NANOS = TimeUnit.DAYS.toNanos(1);
    private static final Duration EXPIRY_WARNING_PERIOD = Duration.ofDays(30);

    private final Path directory;
    private final ChannelGroup plaintextChannels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final AtomicLong checkedAtNanos = new AtomicLong(System.nanoTime());
    private final AtomicLong rejectedAtNanos = new AtomicLong(System.nanoTime() - REJECTION_LOG_INTERVAL_NANOS);
    private final AtomicLong warnedAtNanos = new AtomicLong(System.nanoTime() - EXPIRY_WARNING_INTERVAL_NANOS);
    private List<FileTime> modifiedTimes;
    private volatile NodeCertificate certificate;
    private volatile Optional<Node> node = Optional.empty();
    private volatile boolean required;
    private boolean staysRequired;

    /** This node's identity, and the marker file that exists while TLS is required. */
    private record Node(Subject self, Path required) {}

    private NodeTls(Path directory) throws InvalidCertificateException {
        this.directory = directory;
        this.modifiedTimes = times();
        this.certificate = NodeCertificate.in(directory);
    }

    /**
     * Loads the certificate and its key from the directory.
     *
     * @param host the host name or IP address advertised to clients, if known
     */
    public static NodeTls with(Path directory, Optional<String> host) throws InvalidCertificateException {
        NodeTls tls = new NodeTls(directory);
        tls.certificate.validityProblem(Instant.now()).ifPresent(tls::warn);
        host.ifPresent(name -> tls.checkHost(name, "ADDRESS"));
        tls.warnIfExpiring();
        return tls;
    }

    /** Logs a warning unless the certificate covers a host that the setting advertises. */
    public void checkHost(String host, String setting) {
        if (!certificate.isFor(host)) {
            warn("is not valid for " + host
                    + ", which this node advertises to clients. Add the name with 'quorate cert ... --name',"
                    + " or set " + setting + " to a name in the certificate");
        }
    }

    private void warn(String problem) {
        LOG.warn("Clients will reject the certificate in {}: it {}.", directory, problem);
    }

    /**
     * Enables mTLS with other nodes if the certificate identifies this node. Call before opening ports.
     *
     * @param file a marker that exists while TLS is required, so that the requirement survives a restart
     * @param strict whether TLS is required until {@link #require} changes that
     * @throws InvalidCertificateException if TLS is required and the certificate does not identify this node
     */
    public void join(Subject self, Path file, boolean strict) throws InvalidCertificateException {
        node = Optional.of(new Node(self, file));
        required = strict || Files.exists(file);
        Optional<String> mismatch = certificate.identityMismatch(self);
        if (mismatch.isPresent()) {
            String line = "The certificate in " + directory + " cannot be used for mTLS between nodes: "
                    + mismatch.get() + ". Create a node certificate with 'quorate cert " + self + "'";
            if (required) {
                throw new InvalidCertificateException(
                        line + ". The cluster requires TLS; if it no longer does, remove " + file + ".");
            }
            LOG.warn("{}.", line);
        }
    }

    /** The certificate to present to other nodes; empty if it does not identify this node. */
    Optional<NodeCertificate> nodeCertificate() {
        scheduleReload();
        NodeCertificate now = certificate;
        return node.filter(known -> now.identityMismatch(known.self()).isEmpty())
                .map(_ -> now);
    }

    /** Whether this node can use mTLS with other nodes. */
    public boolean ready() {
        return nodeCertificate().isPresent();
    }

    /** Whether plaintext connections are rejected. */
    public boolean required() {
        return required;
    }

    /** Requires TLS, closing all plaintext connections, or allows plaintext again. Persists across restarts. */
    public synchronized void require(boolean now) {
        if (now == required || (staysRequired && !now)) {
            return;
        }
        required = now;
        node.map(Node::required).ifPresent(file -> persist(file, now));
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
     * Enables TLS detection on a new connection.
     *
     * @param rejection sent to plaintext clients, in the port's protocol, when TLS is required
     */
    public void addTlsDetector(ChannelPipeline pipeline, Bytes rejection) {
        scheduleReload();
        pipeline.addFirst("tls", new TlsDetector(this, certificate.context(), rejection));
    }

    /** Returns a server engine that requires a client certificate, for use outside Vert.x. */
    public SSLEngine engine() {
        scheduleReload();
        SSLEngine engine = certificate.context().newEngine(ByteBufAllocator.DEFAULT);
        engine.setNeedClientAuth(true);
        return engine;
    }

    /** Returns a connector that accepts only the expected server identities. */
    public TlsConnector connector(Predicate<Subject> expected) {
        return new TlsConnector(this, expected);
    }

    /** Logs a rejected connection. Rate-limited, because any client can trigger it. */
    public void rejected(SocketAddress from, String why) {
        if (isDue(rejectedAtNanos, REJECTION_LOG_INTERVAL_NANOS)) {
            LOG.info("Rejected a connection from {}: {}", from, why);
        }
    }

    /** Logs a failed handshake if a certificate caused it. */
    public void rejected(SocketAddress from, Throwable failure) {
        HandshakeFailure.of(failure).ifPresent(why -> rejected(from, why));
    }

    private static boolean isDue(AtomicLong lastNanos, long everyNanos) {
        long now = System.nanoTime();
        long before = lastNanos.get();
        return now - before >= everyNanos && lastNanos.compareAndSet(before, now);
    }

    public Instant expiresAt() {
        return certificate.expiresAt();
    }

    /** Returns the expiry time if it is within 30 days. */
    public Optional<Instant> expiresSoon() {
        return Optional.of(expiresAt()).filter(Instant.now().plus(EXPIRY_WARNING_PERIOD)::isAfter);
    }

    private void scheduleReload() {
        if (isDue(checkedAtNanos, RELOAD_CHECK_INTERVAL_NANOS)) {
            Thread.ofVirtual().name("certificate-reload").start(this::reload);
        }
    }

    /** Reloads the files if they have changed. A partially written file is retried on its next change. */
    synchronized void reload() {
        List<FileTime> times = times();
        if (!times.equals(modifiedTimes)) {
            modifiedTimes = times;
            try {
                certificate = NodeCertificate.in(directory);
                LOG.info("Reloaded the certificate in {}; it expires at {}", directory, certificate.expiresAt());
                certificate.validityProblem(Instant.now()).ifPresent(this::warn);
            } catch (InvalidCertificateException unusable) {
                LOG.warn("Certificate reload failed; keeping the previous certificate. {}", unusable.getMessage());
            }
        }
        warnIfExpiring();
    }

    private void warnIfExpiring() {
        if (expiresSoon().isPresent() && isDue(warnedAtNanos, EXPIRY_WARNING_INTERVAL_NANOS)) {
            LOG.warn("The certificate in {} expires at {}. Renew it before then.", directory, expiresAt());
        }
    }

    private List<FileTime> times() {
        return List.of(time(NodeCertificate.CHAIN_FILE), time(NodeCertificate.KEY_FILE), time(NodeCertificate.CA_FILE));
    }

    private FileTime time(String file) {
        try {
            return Files.getLastModifiedTime(directory.resolve(file));
        } catch (IOException missing) {
            return FileTime.fromMillis(0);
        }
    }
}
