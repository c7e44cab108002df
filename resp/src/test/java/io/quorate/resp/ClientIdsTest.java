package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.log.Publication;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.port.AccessService;
import io.quorate.resp.client.ClientRegistry;
import io.quorate.resp.client.ClientState;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.junit.jupiter.api.Test;

/** The commands that name a client, which has the ID 101 and is on another loop of the worker. */
class ClientIdsTest {
    private final FakePeers peers = new FakePeers();
    private final FakeKeyspace cluster = new FakeKeyspace();
    private final ConcurrentMap<Long, ClientState> ofAllLoops = new ConcurrentHashMap<>();
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final FakeConnection client = connect("w1", 0);
    private final FakeConnection named = connect("w1~2", 100);

    private FakeConnection connect(String loop, long idsAbove) {
        return new FakeConnection(
                cluster,
                FakeConnection.settings(
                        7_001, false, false, AccessService.OPEN, peers.add(loop, FakeConnection.SCRIPTS)),
                new ClientRegistry(System::nanoTime, idsAbove, ofAllLoops, tasks::addLast));
    }

    private String call(FakeConnection connection, String line) {
        connection.send(line);
        runLoops();
        return connection.replies();
    }

    private void runLoops() {
        while (!tasks.isEmpty()) {
            tasks.removeFirst().run();
        }
        peers.run(100);
    }

    private void change(int times) {
        var key = new Publication(Bytes.utf8("a"), Bytes.EMPTY, false, Optional.empty());
        Objects.requireNonNull(peers.keyPolls.remove(0))
                .accept(new FeedOutcome.Messages(
                        List.of(new FeedOutcome.Published(1, Collections.nCopies(times, key))), 1));
    }

    @Test
    void invalidationsAreWrittenOnTheLoopOfTheirReceiver() {
        call(named, "SUBSCRIBE __redis__:invalidate");
        assertThat(call(client, "CLIENT TRACKING ON BCAST REDIRECT 101")).isEqualTo("+OK");
        change(1);
        assertThat(named.replies()).isEmpty();
        runLoops();
        assertThat(named.replies()).isEqualTo("*3 $7 message $20 __redis__:invalidate *1 $1 a");
        assertThat(call(client, "CLIENT TRACKINGINFO")).doesNotContain("broken_redirect");
        assertThat(call(client, "CLIENT TRACKING ON BCAST REDIRECT 102")).startsWith("-ERR The client ID");
    }

    @Test
    void aReceiverWhoseLoopFallsBehindIsDisconnected() {
        call(client, "CLIENT TRACKING ON BCAST REDIRECT 101");
        change(300_000);
        assertThat(tasks.size()).isLessThan(300_000);
        runLoops();
        assertThat(named.isAborted).isTrue();
    }

    @Test
    void theClientIsListed() {
        assertThat(call(client, "CLIENT LIST ID 102 101 1")).matches("\\S+ id=1 .*w1\nid=101 .*w1~2");
    }

    @Test
    void theClientIsUnblocked() {
        named.send("BLPOP nothing 0");
        assertThat(call(client, "CLIENT UNBLOCK 101 ERROR")).isEqualTo(":1");
        assertThat(named.replies()).startsWith("-UNBLOCKED");
    }
}
