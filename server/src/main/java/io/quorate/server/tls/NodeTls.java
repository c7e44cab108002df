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
 * TLS of one process: on its ports for those who begin with it, and on connections to other processes.
 *
 * <p>Others are served as they come until TLS is required. New files are taken up by themselves: a connection that is
 * opened has somebody look for them, and those after it get the new certificate. Open connections go on. Thread-safe.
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

    /** The part of a cluster that this process is, and a file that is there while TLS is required. */
    private record Node(Subject self, Path required) {}

    private NodeTls(Path directory) throws InvalidCertificateException {
        this.directory = directory;
        this.modifiedTimes = times();
        this.certificate = NodeCertificate.in(directory);
    }

    /**
     * Reads the certificate and its key from the folder.
     *
     * @param host the name or IP address that clients are told; empty if it is not known
     */
    public static NodeTls with(Path directory, Optional<String> host) throws InvalidCertificateException {
        NodeTls tls = new NodeTls(directory);
        tls.certificate.validityProblem(Instant.now()).ifPresent(tls::warn);
        host.filter(name -> !tls.certificate.isFor(name))
                .ifPresent(name -> tls.warn("is not for " + name
                        + ", which this node announces to clients. Add it with 'quorate cert ..."
                        + " --name', or set ADDRESS to a name that the certificate has"));
        tls.warnIfExpiring();
        return tls;
    }

    private void warn(String problem) {
        LOG.warn("Clients will refuse the certificate in {}: it {}.", directory, problem);
    }

    /**
     * Talks to other processes as this part of the cluster from now on, if the certificate is for it. Call it before ports
     * are opened.
     *
     * @param file is there while TLS is required, so that a restarted process is as strict as it was
     * @param strict whether TLS is required until {@link #require} says otherwise
     * @throws InvalidCertificateException when TLS is required and the certificate is for somebody else
     */
    public void join(Subject self, Path file, boolean strict) throws InvalidCertificateException {
        node = Optional.of(new Node(self, file));
        required = strict || Files.exists(file);
        Optional<String> mismatch = certificate.identityMismatch(self);
        if (mismatch.isPresent()) {
            String line = "The certificate in " + directory + " is for clients alone, as " + mismatch.get()
                    + "; 'quorate cert " + self + "' makes one that is also for other processes";
            if (required) {
                throw new InvalidCertificateException(
                        line + ". They require it; should that be over, remove " + file + ".");
            }
            LOG.warn("{}.", line);
        }
    }

    /** The certificate to show to other processes; empty if it is not for this one. */
    Optional<NodeCertificate> nodeCertificate() {
        scheduleReload();
        NodeCertificate now = certificate;
        return node.filter(known -> now.identityMismatch(known.self()).isEmpty())
                .map(_ -> now);
    }

    /** Whether this process can do without plain connections to others. */
    public boolean ready() {
        return nodeCertificate().isPresent();
    }

    /** Whether nobody is talked to in plain. */
    public boolean required() {
        return required;
    }

    /** Ends all plain connections and refuses further ones, also after a restart; or allows them again. */
    public synchronized void require(boolean now) {
        if (now == required) {
            return;
        }
        required = now;
        node.map(Node::required).ifPresent(file -> persist(file, now));
        if (now) {
            LOG.info("TLS is required from now on; {} plain connections are closed", plaintextChannels.size());
            var _ = plaintextChannels.close();
        } else {
            LOG.info("TLS is not required any more");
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
            LOG.warn("Cannot keep for the next start whether TLS is required: {}", e.toString());
        }
    }

    /** Lets a connection be plain as long as TLS is not required. */
    public boolean allowPlaintext(Channel channel) {
        plaintextChannels.add(channel);
        boolean allowed = !required;
        if (!allowed) {
            plaintextChannels.remove(channel);
        }
        return allowed;
    }

    /**
     * Lets the client of a new connection begin with TLS.
     *
     * @param rejection what others are told, in the protocol of the port, when TLS is required
     */
    public void offer(ChannelPipeline pipeline, Bytes rejection) {
        scheduleReload();
        pipeline.addFirst("tls", new TlsDetector(this, certificate.context(), rejection));
    }

    /** The same for a server with a network stack of its own, which lets in who shows a certificate. */
    public SSLEngine engine() {
        scheduleReload();
        SSLEngine engine = certificate.context().newEngine(ByteBufAllocator.DEFAULT);
        engine.setNeedClientAuth(true);
        return engine;
    }

    /** Connections to those that are wanted. */
    public TlsConnector connector(Predicate<Subject> expected) {
        return new TlsConnector(this, expected);
    }

    /** Somebody was turned away; anybody can cause that, so few of them are in the log. */
    public void rejected(SocketAddress from, String why) {
        if (isDue(rejectedAtNanos, REJECTION_LOG_INTERVAL_NANOS)) {
            LOG.info("Refused a connection from {}: {}", from, why);
        }
    }

    /** The same after a failed handshake, if that was about a certificate. */
    public void rejected(SocketAddress from, Throwable failure) {
        HandshakeFailure.of(failure).ifPresent(why -> rejected(from, why));
    }

    private static boolean isDue(AtomicLong lastNanos, long everyNanos) {
        long now = System.nanoTime();
        long before = lastNanos.get();
        return now - before >= everyNanos && lastNanos.compareAndSet(before, now);
    }

    /** When the certificate ends. */
    public Instant expiresAt() {
        return certificate.expiresAt();
    }

    /** When the certificate ends, if that is within 30 days. */
    public Optional<Instant> expiresSoon() {
        return Optional.of(expiresAt()).filter(Instant.now().plus(EXPIRY_WARNING_PERIOD)::isAfter);
    }

    private void scheduleReload() {
        if (isDue(checkedAtNanos, RELOAD_CHECK_INTERVAL_NANOS)) {
            Thread.ofVirtual().name("new-certificate").start(this::reload);
        }
    }

    /** Files that somebody is still writing are looked at again when they have changed. */
    synchronized void reload() {
        List<FileTime> times = times();
        if (!times.equals(modifiedTimes)) {
            modifiedTimes = times;
            try {
                certificate = NodeCertificate.in(directory);
                LOG.info("Took up the new certificate in {}, which ends at {}", directory, certificate.expiresAt());
                certificate.validityProblem(Instant.now()).ifPresent(this::warn);
            } catch (InvalidCertificateException unusable) {
                LOG.warn("Goes on with the certificate before: {}", unusable.getMessage());
            }
        }
        warnIfExpiring();
    }

    private void warnIfExpiring() {
        if (expiresSoon().isPresent() && isDue(warnedAtNanos, EXPIRY_WARNING_INTERVAL_NANOS)) {
            LOG.warn("The certificate in {} ends at {}: put a new one there before", directory, expiresAt());
        }
    }

    private List<FileTime> times() {
        return List.of(time(NodeCertificate.CHAIN_FILE), time(NodeCertificate.KEY_FILE), time(NodeCertificate.CA_FILE));
    }

    private FileTime time(String file) {
        try {
            return Files.getLastModifiedTime(directory.resolve(file));
        } catch (IOException gone) {
            return FileTime.fromMillis(0);
        }
    }
}
