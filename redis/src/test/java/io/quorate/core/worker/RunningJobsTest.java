package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.redis.delivery.DeliveryTracker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A consumer at w2 works on a job while the gateway of w3 sweeps. A request that ends with PING, or a BLPOP, is long. */
class RunningJobsTest extends RedisScenario {
    private static final int TWO_LEASES = 2 * DeliveryTracker.LEASE_SWEEPS + 2;

    private final DeliveryTracker owner = new DeliveryTracker(2, DeliveryTracker.LEASE_SWEEPS);
    private final DeliveryTracker other = new DeliveryTracker(3, DeliveryTracker.LEASE_SWEEPS);
    private final Map<String, DeliveryTracker> alive = new LinkedHashMap<>();
    private final Map<String, Consumer<RedisOutcome>> inFlight = new LinkedHashMap<>();
    private int partitionLocks;

    @BeforeEach
    void jobsAreQueued() {
        alive.put("w2", owner);
        alive.put("w3", other);
        requestId = 1_000_000;
        call(1, "RPUSH jobs a b", "RPUSH more c");
        cluster.worker("w1")
                .act(core -> core.attach(new RedisEnvironment() {
                    @Override
                    public void partitionLocked() {
                        partitionLocks++;
                    }

                    @Override
                    public boolean isLarge(AtomicCommand command) {
                        return List.of("PING", "BLPOP")
                                .contains(InternalCommands.unwrap(
                                                command.commands().getLast())
                                        .keyword(0));
                    }
                }));
        run("hold w1 tasks");
    }

    @Test
    void theFirstPopOfADatabaseMayBeLong() {
        pop("BLPOP jobs 0");
        pass(2);
        run("release w1");
        pass(TWO_LEASES);
        assertThat(call(1, "LRANGE jobs 0 -1")).isEqualTo("[b]");

        alive.remove("w2");
        pass(TWO_LEASES);
        assertThat(call(1, "LRANGE jobs 0 -1")).isEqualTo("[a b]");
    }

    @Test
    void aSweepThatWaitsForALockedKeyDelaysNoRenewalAndNoConfirmation() {
        pop("LPOP jobs");
        long finished = pop("LPOP jobs");
        long lost = pop("LPOP more");
        submit("w1", atomicCommand("RPUSH more d;PING"), _ -> {});
        pass(1);
        owner.abandon(lost);
        pass(TWO_LEASES);
        owner.confirm(finished);
        pass(1);
        assertThat(owner.isConfirming()).isFalse();

        run("release w1");
        pass(TWO_LEASES);
        assertThat(call(1, "LLEN jobs", "LRANGE more 0 -1")).isEqualTo("0 [c d]");
    }

    @Test
    void noLeaseRunsOutWhileThePartitionIsLocked() {
        pop("LPOP jobs");
        pop("BLPOP more 0");
        pass(2);
        // The renewals conflict with the long pop, which therefore runs again.
        run("release w1", "hold w1 tasks");
        pass(TWO_LEASES);
        assertThat(partitionLocks).isOne();
        assertThat(owner.stall(nowMillis()).map(DeliveryTracker.Stall::endMillis))
                .contains(nowMillis());

        run("release w1");
        pass(TWO_LEASES);
        assertThat(call(1, "LRANGE jobs 0 -1", "LLEN more")).isEqualTo("[b] 0");
    }

    private long pop(String command) {
        long number = owner.begin();
        submit("w2", owner.wrap(number, (Arguments) atomicCommand(command)), _ -> {});
        run("settle", "wait 1ms", "settle");
        return number;
    }

    private void pass(int seconds) {
        for (int step = 0; step < 10 * seconds; step++) {
            alive.forEach((worker, tracker) -> {
                for (var next = tracker.next(nowMillis()); next.isPresent(); next = tracker.next(nowMillis())) {
                    var request = next.get();
                    submit(worker, request.command(), outcome -> tracker.ended(request, outcome, nowMillis()));
                }
            });
            run("settle", "wait 100ms", "settle");
            for (String name : new ArrayList<>(inFlight.keySet())) {
                if (!cluster.result(name).equals("pending")) {
                    Objects.requireNonNull(inFlight.remove(name))
                            .accept(((ClientReply.Executed) cluster.response(name)).outcome());
                }
            }
        }
    }

    private void submit(String worker, AtomicCommand command, Consumer<RedisOutcome> callback) {
        String name = "request " + ++requestId;
        inFlight.put(name, callback);
        cluster.submit(name, worker, request(command), TIMEOUT_NANOS);
    }

    private static ClientRequest request(AtomicCommand command) {
        return new ClientRequest.Redis(new RedisBatch(0, 1, new Database(1), 1 << 20, true, List.of(command)));
    }

    private long nowMillis() {
        return cluster.now().monotonicNanos() / Now.NANOS_PER_MILLI;
    }
}
