package io.quorate.node.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.platform.failure.StartupException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SupervisorTest {
    private static final long MUCH = 1L << 30;
    private static final String FULL = "While appending to file: 000012.sst: No space left on device";

    private final AtomicLong free = new AtomicLong(MUCH);
    private final AtomicInteger failingStarts = new AtomicInteger();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final Supervisor<Run> supervisor =
            new Supervisor<>("w1", free::get, this::start, line -> events.add("exit: " + line));

    private record Run(Consumer<Failure> onFailure, BlockingQueue<String> events) implements Supervisor.Instance {
        @Override
        public void stop() {
            events.add("stop");
        }

        @Override
        public void abort() {
            events.add("abort");
        }

        @Override
        public boolean recover(Failure failure) {
            abort();
            return failure instanceof Failure.StaleDisk;
        }
    }

    private Run start(Consumer<Failure> onFailure) throws StartupException {
        boolean fails = failingStarts.getAndDecrement() > 0;
        events.add(fails ? "failed start" : "start with " + free.get());
        if (fails) {
            throw new StartupException("cannot start");
        }
        return new Run(onFailure, events);
    }

    private Run started() throws Exception {
        supervisor.start();
        expect("start with " + MUCH);
        return supervisor.instance().orElseThrow();
    }

    private void expect(String... next) throws InterruptedException {
        for (String event : next) {
            assertThat(events.poll(30, TimeUnit.SECONDS)).isEqualTo(event);
        }
    }

    @Test
    void aFullDiskIsAwaitedAndTheStartRepeatedUntilItSucceeds() throws Exception {
        Run first = started();
        free.set(0);
        failingStarts.set(1);

        first.onFailure().accept(new Failure.Fatal(FULL));
        expect("abort");
        assertThat(supervisor.isRunning()).isTrue();
        free.set(MUCH);

        expect("failed start", "start with " + MUCH);
    }

    @ParameterizedTest
    @ValueSource(strings = {FULL, "While appending to file: 000012.sst: Disk quota exceeded"})
    void spaceFreedDuringTheShutdownCounts(String message) throws Exception {
        started().onFailure().accept(new Failure.Fatal(message));

        expect("abort", "start with " + MUCH);
    }

    @Test
    void anyFatalErrorOnAFullDiskAwaitsSpaceUntilTheNodeIsStopped() throws Exception {
        Run first = started();
        free.set(0);

        first.onFailure().accept(new Failure.Fatal("the disk failed"));
        expect("abort");
        supervisor.stop();

        assertThat(events).isEmpty();
        assertThat(supervisor.isRunning()).isFalse();
    }

    @Test
    void anotherFailureIsReported() throws Exception {
        started().onFailure().accept(new Failure.Fatal("an invariant did not hold"));

        expect("abort", "exit: an invariant did not hold");
        assertThat(supervisor.isRunning()).isFalse();
    }

    @Test
    void aCuredFailureRestartsAtOnceAndAFailedRestartIsReported() throws Exception {
        Run first = started();
        failingStarts.set(1);

        first.onFailure().accept(new Failure.StaleDisk("stale"));

        expect("abort", "failed start", "exit: cannot start");
    }
}
