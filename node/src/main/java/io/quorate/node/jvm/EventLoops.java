package io.quorate.node.jvm;

import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.net.AcceptThrottle;
import io.quorate.platform.net.DescriptorBudget;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.threadchecker.BlockedThreadEvent;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the Vert.x event loops of a process. */
public final class EventLoops {
    private static final Logger LOG = LoggerFactory.getLogger(EventLoops.class);
    private static final int BLOCKING_THREADS = 4;

    /** Long, because each check for blocked event loops wakes an idle process. */
    private static final long BLOCKED_CHECK_MILLIS = 10_000;

    private static final long ACCEPTOR_SLEEP_HOURS = 1;

    private EventLoops() {}

    /**
     * Opens one event loop per node in this process, but at most one per core. If one ends before they are closed, the process
     * exits at once, because a node cannot shut down without its event loop.
     */
    public static Vertx open(int nodes) {
        return open(nodes, () -> {
            System.err.println("An event loop has stopped. The data is preserved; restart the process.");
            Runtime.getRuntime().halt(ExitCode.FAILED);
        });
    }

    static Vertx open(int nodes, Runnable onLoopEnded) {
        System.setProperty("vertx.logger-delegate-factory-class-name", "io.vertx.core.logging.SLF4JLogDelegateFactory");
        System.setProperty("vertx.disableDnsResolver", "true");
        // Netty would register its events with the flight recorder, which takes longer than all else that it starts.
        for (String netty : List.of("io.netty", "org.apache.ratis.thirdparty.io.netty")) {
            System.getProperties().putIfAbsent(netty + ".jfr.enabled", "false");
            // Only the names of channels contain it. Netty warns if there is no network interface to derive it from.
            System.getProperties().putIfAbsent(netty + ".machineId", "00:00:00:00:00:01");
        }
        HeapSizer.start();
        DescriptorBudget.PROCESS.divideAmong(nodes);
        VertxOptions options = new VertxOptions()
                .setEventLoopPoolSize(Math.min(nodes, Runtime.getRuntime().availableProcessors()))
                .setWorkerPoolSize(BLOCKING_THREADS)
                .setInternalBlockingPoolSize(BLOCKING_THREADS)
                .setBlockedThreadCheckInterval(BLOCKED_CHECK_MILLIS)
                .setBlockedThreadCheckIntervalUnit(TimeUnit.MILLISECONDS)
                .setFileSystemOptions(new FileSystemOptions()
                        .setClassPathResolvingEnabled(false)
                        .setFileCachingEnabled(false));
        Vertx vertx = Vertx.builder()
                .with(options)
                .withTransport(AcceptThrottle.transport(DescriptorBudget.PROCESS))
                .build();
        suppressAcceptorWakeups(vertx);
        ((VertxInternal) vertx).blockedThreadChecker().setThreadBlockedHandler(EventLoops::logBlocked);
        watch((VertxInternal) vertx, onLoopEnded);
        return vertx;
    }

    private static void watch(VertxInternal vertx, Runnable onLoopEnded) {
        for (EventLoopGroup group : List.of(vertx.eventLoopGroup(), vertx.acceptorEventLoopGroup())) {
            for (EventExecutor loop : group) {
                var _ = loop.terminationFuture().addListener(_ -> {
                    if (!vertx.closeFuture().isClosed()) {
                        onLoopEnded.run();
                    }
                });
            }
        }
    }

    /** Closes the event loops, and returns false if that fails or times out. */
    public static boolean close(Vertx vertx, long timeoutSeconds) {
        try {
            vertx.close().toCompletionStage().toCompletableFuture().get(timeoutSeconds, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("Could not close the event loops", e);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    /** Logs a one-line warning; the stack trace is logged at debug level. */
    static void logBlocked(BlockedThreadEvent event) {
        LOG.warn(
                "The event loop has been blocked for {} ms: the machine is overloaded or the disk is slow",
                TimeUnit.NANOSECONDS.toMillis(event.duration()));
        if (LOG.isDebugEnabled()) {
            Throwable where = new Throwable("Stack of the blocked thread");
            where.setStackTrace(event.thread().getStackTrace());
            LOG.debug("{}", event.thread().getName(), where);
        }
    }

    /** A Netty event loop wakes up once per second unless it has a scheduled task. */
    private static void suppressAcceptorWakeups(Vertx vertx) {
        ScheduledFuture<?> _ = ((VertxInternal) vertx)
                .acceptorEventLoopGroup()
                .scheduleAtFixedRate(() -> {}, ACCEPTOR_SLEEP_HOURS, ACCEPTOR_SLEEP_HOURS, TimeUnit.HOURS);
    }
}
