package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.access.Caller;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.Database;
import io.quorate.core.port.WorkerService;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.resp.execution.Call;
import io.quorate.resp.execution.GatewayClient;
import io.quorate.resp.execution.PartitionQueues;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two connections whose calls share a batch, and of which the second closes. */
class WithdrawnCallsTest {
    private final Deque<Runnable> flushes = new ArrayDeque<>();
    private final PartitionQueues.Shared shared = new PartitionQueues.Shared((_, step) -> flushes.add(step));
    private final List<RedisBatch> batches = new ArrayList<>();
    private final Deque<WorkerService.Withdrawable<RedisOutcome>> callbacks = new ArrayDeque<>();
    private final Connection staying = new Connection();
    private final Connection leaving = new Connection();

    private final class Connection {
        boolean isOpen = true;
        final List<Reply> replies = new ArrayList<>();
        final GatewayClient cluster = new GatewayClient(
                service(), FakeConnection.SETTINGS, () -> Caller.ANONYMOUS, (_, _) -> {}, () -> isOpen, failure -> {
                    throw failure;
                });
        final PartitionQueues queues = new PartitionQueues(
                cluster,
                shared,
                FakeConnection.SETTINGS.memory().open(new FakeConnection(new FakeKeyspace())),
                1,
                () -> {});

        void send(String... names) {
            send(List.of(), names);
        }

        void send(List<RedisBatch.Script> scripts, String... names) {
            var mode = new Call.Mode(
                    Database.SHARDED, Caller.ANONYMOUS, Call.Kind.WRITE, scripts, false, Call.NEVER_CANCELLED);
            for (String name : names) {
                queues.add(queues.newCall(0, mode, new Arguments(List.of(Bytes.utf8(name)))), replies::add);
            }
            queues.sendNext(false);
        }
    }

    @SuppressWarnings("unchecked")
    private WorkerService service() {
        return (WorkerService) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {WorkerService.class},
                (self, method, args) -> switch (method.getName()) {
                    case "map" -> ClusterMap.EMPTY;
                    case "level" -> FeatureLevel.CURRENT;
                    case "run" ->
                        batches.add((RedisBatch) args[0])
                                && callbacks.add((WorkerService.Withdrawable<RedisOutcome>) args[2]);
                    default -> self;
                });
    }

    @BeforeEach
    void sendAndClose() {
        staying.send("A", "B");
        leaving.send("C");
        flushes.remove().run();
        leaving.isOpen = false;
        leaving.cluster.disconnect.closed(System.nanoTime());
    }

    private void reply(int commands) {
        callbacks.remove().accept(new RedisOutcome.Done(Collections.nCopies(commands, Reply.OK), 0, 0, false));
    }

    @Test
    void aRetryWithdrawsOnlyItsCallsAndAbandonsThoseAfterThem() {
        assertThat(IntStream.range(0, 3).filter(callbacks.element()::withdraws)).containsExactly(2);
        reply(3);
        assertThat(staying.replies).containsExactly(Reply.OK, Reply.OK);
        assertThat(leaving.replies).singleElement().isInstanceOf(Reply.ErrorReply.class);
        assertThat(leaving.cluster.disconnect.isAbandoned()).isTrue();
    }

    @Test
    void aFailureFreesTheSendWindowForTheNextPart() {
        callbacks.remove().accept(new RedisOutcome.Unknown());
        staying.send(Collections.nCopies(1_000, "x".repeat(1_024)).toArray(String[]::new));
        for (int part = 0; part < 2; part++) {
            flushes.remove().run();
            assertThat(batches.getLast().atomicCommands()).hasSizeBetween(480, 520);
            callbacks.remove().accept(new RedisOutcome.Unknown());
            staying.send();
        }
        assertThat(staying.replies).hasSize(1_002);
    }

    @Test
    void theSourceOfAScriptDoesNotFillTheSendWindow() {
        callbacks.remove().accept(new RedisOutcome.Unknown());
        var script = new RedisBatch.Script(
                Bytes.utf8("0".repeat(40)), Optional.of(Bytes.wrap(new byte[100_000])), Optional.empty());
        staying.send(List.of(script), Collections.nCopies(1_000, "x").toArray(String[]::new));
        flushes.forEach(Runnable::run);
        assertThat(batches.getLast().atomicCommands()).hasSizeGreaterThan(980);
    }

    @Test
    void aFailureAbandonsTheCallsAfterIt() {
        callbacks.remove().accept(new RedisOutcome.Unknown());
        assertThat(leaving.cluster.disconnect.isAbandoned()).isTrue();
        assertThat(staying.cluster.disconnect.isAbandoned()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallThatTheLeaderHasNotReachedIsSentAgainUnlessItIsAbandoned(boolean isAbandoned) {
        if (isAbandoned) {
            leaving.queues.abandon();
        }
        reply(2);
        flushes.remove().run();
        assertThat(batches.getLast().atomicCommands())
                .containsExactly(
                        isAbandoned
                                ? AtomicCommand.Multi.EMPTY
                                : batches.getFirst().atomicCommands().getLast());
    }
}
