package io.quorate.cli.node;

import io.netty.util.concurrent.ScheduledFuture;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.threadchecker.BlockedThreadEvent;
import java.security.Security;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The event loops of a process. */
public final class EventLoops {
    private static final Logger LOG = LoggerFactory.getLogger(EventLoops.class);
    private static final int BLOCKING_THREADS = 4;

    /** A look at whether a loop is blocked wakes an idle process up. */
    private static final long BLOCKED_CHECK_MILLIS = 10_000;

    private static final long ACCEPTOR_SLEEP_HOURS = 1;

    /** A container that comes back may have another address under its name. */
    private static final int NAME_CACHE_SECONDS = 1;

    private EventLoops() {}

    /** Opens a loop for each part in this process, but no more than there are cores: further ones would only take turns. */
    public static Vertx open(int nodes) {
        System.setProperty("vertx.logger-delegate-factory-class-name", "io.vertx.core.logging.SLF4JLogDelegateFactory");
        System.setProperty("vertx.disableDnsResolver", "true");
        Security.setProperty("networkaddress.cache.ttl", Integer.toString(NAME_CACHE_SECONDS));
        Security.setProperty("networkaddress.cache.negative.ttl", Integer.toString(NAME_CACHE_SECONDS));
        Vertx vertx = Vertx.vertx(new VertxOptions()
                .setPreferNativeTransport(true)
                .setEventLoopPoolSize(Math.min(nodes, Runtime.getRuntime().availableProcessors()))
                .setWorkerPoolSize(BLOCKING_THREADS)
                .setInternalBlockingPoolSize(BLOCKING_THREADS)
                .setBlockedThreadCheckInterval(BLOCKED_CHECK_MILLIS)
                .setBlockedThreadCheckIntervalUnit(TimeUnit.MILLISECONDS)
                .setFileSystemOptions(new FileSystemOptions()
                        .setClassPathResolvingEnabled(false)
                        .setFileCachingEnabled(false)));
        suppressAcceptorWakeups(vertx);
        ((VertxInternal) vertx).blockedThreadChecker().setThreadBlockedHandler(EventLoops::logBlocked);
        return vertx;
    }

    /** Tells the operator in one line; what the loop was doing goes to the debug log. */
    static void logBlocked(BlockedThreadEvent event) {
        LOG.warn(
                "This process has not answered for {} ms: its machine is too busy, or its disk too slow",
                TimeUnit.NANOSECONDS.toMillis(event.duration()));
        if (LOG.isDebugEnabled()) {
            Throwable where = new Throwable("What it is doing");
            where.setStackTrace(event.thread().getStackTrace());
            LOG.debug("{}", event.thread().getName(), where);
        }
    }

    /** A loop of Netty wakes up once a second to look for tasks, unless one is planned. */
    private static void suppressAcceptorWakeups(Vertx vertx) {
        ScheduledFuture<?> _ = ((VertxInternal) vertx)
                .acceptorEventLoopGroup()
                .scheduleAtFixedRate(() -> {}, ACCEPTOR_SLEEP_HOURS, ACCEPTOR_SLEEP_HOURS, TimeUnit.HOURS);
    }
}
