package io.quorate.platform.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClientMemoryTest {
    private static final long MIB = 1 << 20;

    private final Deque<Runnable> wakeups = new ArrayDeque<>();
    private final Deque<Runnable> timeouts = new ArrayDeque<>();
    private long reserveBytes;
    private ClientMemory memory = newMemory();
    private final List<String> events = new ArrayList<>();

    private ClientMemory newMemory() {
        var reserve = new ClientMemory.Reserve(reserveBytes, new Semaphore(reserveBytes > 0 ? 1 : 0));
        return new ClientMemory(16 * MIB, reserve, (millis, step) -> (millis == 1 ? wakeups : timeouts).add(step));
    }

    private final class Connection implements ClientMemory.Holder {
        final ClientMemory.Account account = memory.open(this);
        final String name;
        long bytes;

        Connection(String name, long bytes) {
            this.name = name;
            hold(bytes);
        }

        void hold(long now) {
            bytes = now;
            account.update();
        }

        @Override
        public long heldBytes() {
            return bytes;
        }

        @Override
        public boolean awaitsLargeRequest() {
            return name.equals("executing");
        }

        @Override
        public void resume() {
            events.add(name + (account.acquire(0) ? " resumes" : " still waits"));
        }

        @Override
        public void abort() {
            events.add(name + " is closed");
        }
    }

    private void wake() {
        while (!wakeups.isEmpty()) {
            wakeups.removeFirst().run();
        }
    }

    @Test
    void oneConnectionAtATimeHoldsAValueThatExceedsTheLimit() {
        reserveBytes = 80 * MIB;
        memory = newMemory();
        assertThat(memory.maxRequestBytes()).isEqualTo(80 * MIB);
        Connection first = new Connection("first", 0);
        Connection second = new Connection("second", 0);
        Connection reader = new Connection("reader", 0);
        first.account.announce(80 * MIB);
        second.account.announce(80 * MIB);
        assertThat(first.account.awaitsReserve()).isFalse();
        assertThat(second.account.awaitsReserve()).isTrue();
        assertThat(reader.account.acquire(80 * MIB)).isFalse();

        first.account.announce(0);
        first.hold(80 * MIB);
        assertThat(new Connection("small", MIB).account.acquire(MIB)).isTrue();
        assertThat(second.account.awaitsReserve()).isTrue();

        first.hold(0);
        timeouts.forEach(Runnable::run);
        assertThat(events).containsExactly("second resumes", "reader resumes");
        assertThat(second.account.awaitsReserve()).isFalse();
        second.account.close();
        assertThat(reader.account.acquire(80 * MIB)).isTrue();
    }

    @Test
    void aboveTheLimitOneConnectionAtATimeContinues() {
        List<Connection> all = Stream.of("a", "b", "c", "d")
                .map(name -> new Connection(name, 6 * MIB))
                .toList();
        assertThat(all).noneMatch(each -> each.account.acquire(0));
        wake();
        assertThat(events).containsExactly("a resumes");
        all.getFirst().hold(7 * MIB);
        assertThat(all.getFirst().account.acquire(0)).isTrue();

        all.getFirst().hold(0);
        wake();
        assertThat(events).containsExactly("a resumes", "b resumes");
        all.get(1).account.close();
        wake();
        assertThat(events).containsExactly("a resumes", "b resumes", "c resumes", "d resumes");
    }

    @Test
    void aStalledConnectionLosesItsTurn() {
        Connection stalled = new Connection("stalled", 10 * MIB);
        Connection other = new Connection("other", 10 * MIB);
        assertThat(List.of(stalled, other)).noneMatch(each -> each.account.acquire(0));
        wake();
        timeouts.removeFirst().run();
        wake();
        assertThat(events).containsExactly("stalled resumes", "other resumes");
        assertThat(stalled.account.acquire(0)).isFalse();
    }

    @Test
    void aTurnLastsWhileTheClusterExecutesItsRequest() {
        Connection executing = new Connection("executing", 10 * MIB);
        assertThat(List.of(executing, new Connection("other", 10 * MIB))).noneMatch(each -> each.account.acquire(0));
        wake();
        timeouts.removeFirst().run();
        wake();

        assertThat(events).containsExactly("executing resumes");
    }

    @Test
    void smallRequestsNeitherWaitNorAreRefused() {
        Connection large = new Connection("large", 30 * MIB);
        Connection small = new Connection("small", 1_000);
        assertThat(large.account.mayKeep()).isFalse();
        assertThat(large.account.acquire(0)).isFalse();
        assertThat(small.account.acquire(1_000)).isTrue();
        assertThat(small.account.mayKeep()).isTrue();
        assertThat(memory.usage()).isEqualTo(new ClientMemory.Usage(30 * MIB + 1_000, 16 * MIB, 1, 1, 0));
    }

    @Test
    void aboveTwiceTheLimitTheLargestConnectionIsClosed() {
        Connection large = new Connection("large", 20 * MIB);
        Connection other = new Connection("other", 12 * MIB);
        assertThat(events).isEmpty();
        other.hold(13 * MIB);
        large.hold(21 * MIB);
        assertThat(events).containsExactly("large is closed");
        assertThat(memory.usage()).isEqualTo(new ClientMemory.Usage(13 * MIB, 16 * MIB, 0, 0, 1));
    }

    @Test
    void aProtectedConnectionIsClosedLast() {
        Connection large = new Connection("large", 20 * MIB);
        large.account.isProtected = true;
        new Connection("other", 12 * MIB).hold(13 * MIB);
        large.hold(21 * MIB);
        assertThat(events).containsExactly("other is closed");
    }
}
