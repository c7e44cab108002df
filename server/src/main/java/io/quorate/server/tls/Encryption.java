package io.quorate.server.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.quorate.api.Bytes;
import io.quorate.server.files.Folders;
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
public final class Encryption {
    private static final Logger LOG = LoggerFactory.getLogger(Encryption.class);
    private static final long LOOK_AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long SAY_AFTER_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long REMIND_AFTER_NANOS = TimeUnit.DAYS.toNanos(1);
    private static final Duration SOON = Duration.ofDays(30);

    private final Path folder;
    private final ChannelGroup plain = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final AtomicLong lookedAtNanos = new AtomicLong(System.nanoTime());
    private final AtomicLong refusedAtNanos = new AtomicLong(System.nanoTime() - SAY_AFTER_NANOS);
    private final AtomicLong remindedAtNanos = new AtomicLong(System.nanoTime() - REMIND_AFTER_NANOS);
    private List<FileTime> seen;
    private volatile OwnCertificate certificate;
    private volatile Optional<Part> part = Optional.empty();
    private volatile boolean required;

    /** The part of a cluster that this process is, and a file that is there while TLS is required. */
    private record Part(Subject self, Path required) {}

    private Encryption(Path folder) throws CertificateRefusedException {
        this.folder = folder;
        this.seen = times();
        this.certificate = OwnCertificate.in(folder);
    }

    /**
     * Reads the certificate and its key from the folder.
     *
     * @param host the name or IP address that clients are told; empty if it is not known
     */
    public static Encryption with(Path folder, Optional<String> host) throws CertificateRefusedException {
        Encryption encryption = new Encryption(folder);
        encryption.certificate.objection(Instant.now()).ifPresent(encryption::warn);
        host.filter(name -> !encryption.certificate.isFor(name))
                .ifPresent(name -> encryption.warn("is not for " + name
                        + ", which this node announces to clients. Add it with 'quorate cert ..."
                        + " --name', or set ADDRESS to a name that the certificate has"));
        encryption.remind();
        return encryption;
    }

    private void warn(String objection) {
        LOG.warn("Clients will refuse the certificate in {}: it {}.", folder, objection);
    }

    /**
     * Talks to other processes as this part of the cluster from now on, if the certificate is for it. Call it before ports
     * are opened.
     *
     * @param file is there while TLS is required, so that a restarted process is as strict as it was
     * @param strict whether TLS is required until {@link #require} says otherwise
     * @throws CertificateRefusedException when TLS is required and the certificate is for somebody else
     */
    public void join(Subject self, Path file, boolean strict) throws CertificateRefusedException {
        part = Optional.of(new Part(self, file));
        required = strict || Files.exists(file);
        Optional<String> lack = certificate.lack(self);
        if (lack.isPresent()) {
            String line = "The certificate in " + folder + " is for clients alone, as " + lack.get()
                    + "; 'quorate cert " + self + "' makes one that is also for other processes";
            if (required) {
                throw new CertificateRefusedException(
                        line + ". They require it; should that be over, remove " + file + ".");
            }
            LOG.warn("{}.", line);
        }
    }

    /** The certificate to show to other processes; empty if it is not for this one. */
    Optional<OwnCertificate> forOthers() {
        lookForNewFiles();
        OwnCertificate now = certificate;
        return part.filter(known -> now.lack(known.self()).isEmpty()).map(_ -> now);
    }

    /** Whether this process can do without plain connections to others. */
    public boolean ready() {
        return forOthers().isPresent();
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
        part.map(Part::required).ifPresent(file -> keep(file, now));
        if (now) {
            LOG.info("TLS is required from now on; {} plain connections are closed", plain.size());
            var _ = plain.close();
        } else {
            LOG.info("TLS is not required any more");
        }
    }

    private static void keep(Path file, boolean required) {
        try {
            if (required) {
                Files.write(file, new byte[0]);
            } else {
                Files.deleteIfExists(file);
            }
            Folders.sync(file.resolveSibling("."));
        } catch (IOException e) {
            LOG.warn("Cannot keep for the next start whether TLS is required: {}", e.toString());
        }
    }

    /** Lets a connection be plain as long as TLS is not required. */
    public boolean allowPlain(Channel channel) {
        plain.add(channel);
        boolean allowed = !required;
        if (!allowed) {
            plain.remove(channel);
        }
        return allowed;
    }

    /**
     * Lets the client of a new connection begin with TLS.
     *
     * @param refusal what others are told, in the protocol of the port, when TLS is required
     */
    public void offer(ChannelPipeline pipeline, Bytes refusal) {
        lookForNewFiles();
        pipeline.addFirst("tls", new PlainOrTls(this, certificate.context(), refusal));
    }

    /** The same for a server with a network stack of its own, which lets in who shows a certificate. */
    public SSLEngine engine() {
        lookForNewFiles();
        SSLEngine engine = certificate.context().newEngine(ByteBufAllocator.DEFAULT);
        engine.setNeedClientAuth(true);
        return engine;
    }

    /** Connections to those that are wanted. */
    public Calls calls(Predicate<Subject> wanted) {
        return new Calls(this, wanted);
    }

    /** Somebody was turned away; anybody can cause that, so few of them are in the log. */
    public void refused(SocketAddress from, String why) {
        if (isDue(refusedAtNanos, SAY_AFTER_NANOS)) {
            LOG.info("Refused a connection from {}: {}", from, why);
        }
    }

    /** The same after a failed handshake, if that was about a certificate. */
    public void refused(SocketAddress from, Throwable failure) {
        HandshakeFault.of(failure).ifPresent(why -> refused(from, why));
    }

    private static boolean isDue(AtomicLong lastNanos, long everyNanos) {
        long now = System.nanoTime();
        long before = lastNanos.get();
        return now - before >= everyNanos && lastNanos.compareAndSet(before, now);
    }

    /** When the certificate ends. */
    public Instant ends() {
        return certificate.ends();
    }

    /** When the certificate ends, if that is within 30 days. */
    public Optional<Instant> endsSoon() {
        return Optional.of(ends()).filter(Instant.now().plus(SOON)::isAfter);
    }

    private void lookForNewFiles() {
        if (isDue(lookedAtNanos, LOOK_AFTER_NANOS)) {
            Thread.ofVirtual().name("new-certificate").start(this::takeNewFiles);
        }
    }

    /** Files that somebody is still writing are looked at again when they have changed. */
    synchronized void takeNewFiles() {
        List<FileTime> times = times();
        if (!times.equals(seen)) {
            seen = times;
            try {
                certificate = OwnCertificate.in(folder);
                LOG.info("Took up the new certificate in {}, which ends at {}", folder, certificate.ends());
                certificate.objection(Instant.now()).ifPresent(this::warn);
            } catch (CertificateRefusedException unusable) {
                LOG.warn("Goes on with the certificate before: {}", unusable.getMessage());
            }
        }
        remind();
    }

    private void remind() {
        if (endsSoon().isPresent() && isDue(remindedAtNanos, REMIND_AFTER_NANOS)) {
            LOG.warn("The certificate in {} ends at {}: put a new one there before", folder, ends());
        }
    }

    private List<FileTime> times() {
        return List.of(
                time(OwnCertificate.CHAIN_FILE), time(OwnCertificate.KEY_FILE), time(OwnCertificate.AUTHORITY_FILE));
    }

    private FileTime time(String file) {
        try {
            return Files.getLastModifiedTime(folder.resolve(file));
        } catch (IOException gone) {
            return FileTime.fromMillis(0);
        }
    }
}
