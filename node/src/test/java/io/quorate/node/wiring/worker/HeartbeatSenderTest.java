package io.quorate.node.wiring.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.core.worker.WorkerCore;
import io.quorate.core.worker.health.HealthMonitor;
import io.quorate.http.outgoing.Dialer;
import io.quorate.http.outgoing.HeartbeatClient;
import io.quorate.http.outgoing.HeartbeatClient.Reply;
import io.quorate.node.access.AuditFile;
import io.quorate.node.access.AuditLog;
import io.quorate.node.access.Authenticator;
import io.quorate.node.wiring.Clock;
import io.quorate.node.wiring.Release;
import io.quorate.node.wiring.store.WorkerRedisConfig;
import io.quorate.platform.tls.Subject;
import io.quorate.redis.LeaderCommands;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Heartbeats that fail. */
class HeartbeatSenderTest {
    private static String logLine(HeartbeatResponse response) {
        return HeartbeatSender.describeFailure(new Reply.Responded("http://c1:8000", response))
                .orElse("none");
    }

    @Test
    void aControllerThatRespondedIsNotReportedAsUnreachable() {
        assertThat(logLine(new HeartbeatResponse.NotReady("it is being registered")))
                .isEqualTo("the controller at http://c1:8000 has not accepted this worker yet: it is being"
                        + " registered; retrying");
        assertThat(logLine(new HeartbeatResponse.NotActive(Optional.empty()))).startsWith("no controller is active;");
        assertThat(HeartbeatSender.describeFailure(new Reply.NoResponse("http://c1:8000: timeout")))
                .hasValueSatisfying(
                        line -> assertThat(line).startsWith("no controller is reachable (http://c1:8000: timeout)"));
    }

    @Test
    void anExceptionWhileSendingIsFatal(@TempDir Path directory) throws Exception {
        assertThat(failureOfAHeartbeat(directory, Dialer.PLAINTEXT, () -> {
                    throw new IllegalStateException("injected");
                }))
                .hasMessage("injected");
    }

    @Test
    void theHttpRequestIsMadeOffTheWorkersEventLoop(@TempDir Path directory) throws Exception {
        AtomicReference<Thread> workerLoop = new AtomicReference<>();
        Dialer dialer = (_, _) -> {
            throw new IllegalStateException(
                    Thread.currentThread().equals(workerLoop.get()) ? "on the loop" : "elsewhere");
        };

        assertThat(failureOfAHeartbeat(directory, dialer, () -> workerLoop.set(Thread.currentThread())))
                .hasMessage("elsewhere");
    }

    /** @param whileBuilding runs when the sender builds the heartbeat */
    private static Throwable failureOfAHeartbeat(Path directory, Dialer dialer, Runnable whileBuilding)
            throws Exception {
        Vertx vertx = Vertx.vertx();
        Context context = vertx.getOrCreateContext();
        WorkerOptions options = WorkerDiskTest.options(directory);
        WorkerDisk disk = WorkerDisk.open(options, new LogRelay());
        try (AuditLog audit = new AuditLog(new AuditFile(directory.resolve("audit")), AuditLog.Scope.OFF)) {
            var core = new WorkerCore(
                    disk.member(),
                    1,
                    WorkerSettings.STANDARD,
                    Rules.STANDARD,
                    LeaderCommands.ENGINE,
                    0,
                    disk.recovery,
                    Clock.SYSTEM.now());
            CompletableFuture<Throwable> fatal = new CompletableFuture<>();
            var sender = new HeartbeatSender(
                    vertx,
                    new HeartbeatClient(vertx, dialer, options.node().controllers(), 1_000),
                    new CompactHeartbeats((_, _) -> false),
                    new WorkerLoop(vertx, context, core, disk, fatal::complete),
                    options,
                    new WorkerHealth(
                            new HealthMonitor("w1", core, Clock.SYSTEM.now()),
                            new WorkerRedisConfig(options.config().redis(), _ -> {})),
                    () -> {
                        whileBuilding.run();
                        return Release.SOFTWARE;
                    },
                    new Registration(
                            disk,
                            Authenticator.on(
                                    vertx, context, audit, options.network().host()),
                            options.node().links(new Subject(Subject.Kind.WORKER, "w1"), false, false),
                            () -> {},
                            _ -> {},
                            _ -> {}));
            context.runOnContext(_ -> sender.start());
            return fatal.get(30, TimeUnit.SECONDS);
        } finally {
            vertx.close().await();
            disk.close();
        }
    }
}
