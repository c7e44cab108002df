package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.Lifetime;
import io.quorate.api.Outcome;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Durability;
import io.quorate.core.key.Database;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.KeyCounts;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Database 1 is relaxed, and database 2 durable. No log is synced unless a test says so. */
class RelaxedDatabasesTest extends RedisScenario {
    private static final Database RELAXED = new Database(1);
    private static final Bytes KEY = RELAXED.stored(Bytes.utf8("k"));
    private static final Bytes DURABLE_KEY = new Database(2).stored(Bytes.utf8("k"));

    @BeforeEach
    void oneDatabaseIsRelaxed() {
        call(1, "SET k old");
        config = config.withDurability(RELAXED, Optional.of(Durability.RELAXED));
    }

    /** Delivers all messages, while these workers hand their records to the operating system. */
    private void write(String... workers) {
        do {
            for (String id : workers) {
                ScenarioWorker worker = cluster.worker(id);
                worker.act(core -> {
                    if (core.awaitsWritten(worker.disk.lastSequence())) {
                        core.written(worker.disk.lastSequence(), worker.now());
                    }
                });
            }
        } while (cluster.deliver());
    }

    private boolean isAnsweredUnsynced(int database, String... lines) {
        send(database, lines);
        write("w1", "w2", "w3");
        return !isPending();
    }

    private String unsyncedResultOf(ClientRequest request) {
        cluster.submit("request", "w3", request, TIMEOUT_NANOS);
        write("w1", "w2", "w3");
        return cluster.result("request");
    }

    private static Command put(Bytes key) {
        return new Command.Put(key, Value.raw(Bytes.utf8("http"), ""), Condition.ALWAYS, Lifetime.FOREVER);
    }

    @Test
    void aWriteIsAnsweredOnceTheLeaderAndOneFollowerHaveWrittenIt() {
        send(1, "SET k new");
        write("w1");
        assertThat(isPending()).isTrue();

        write("w2");

        assertThat(replies()).isEqualTo("OK");
        assertThat(done().relaxedTerm()).isEqualTo(1);
        assertThat(cluster.worker("w1").held(KEY)).isEqualTo("old");
    }

    @Test
    void aLeaderAsksForAnEarlySyncOnlyIfAClientWaitsForTheDisk() {
        assertThat(takeSyncAwaited("w1")).isTrue();
        assertThat(takeSyncAwaited("w2")).isTrue();

        isAnsweredUnsynced(1, "SET k new");
        assertThat(takeSyncAwaited("w1")).isFalse();
        assertThat(takeSyncAwaited("w2")).isTrue();

        isAnsweredUnsynced(2, "SET k v");
        assertThat(takeSyncAwaited("w1")).isTrue();
    }

    private boolean takeSyncAwaited(String worker) {
        boolean[] isAwaited = {false};
        cluster.worker(worker).act(core -> isAwaited[0] = core.takeSyncAwaited());
        return isAwaited[0];
    }

    @Test
    void theFollowersDoNotSufficeWithoutTheLeader() {
        send(1, "SET k new");
        write("w2", "w3");
        assertThat(isPending()).isTrue();

        write("w1");

        assertThat(replies()).isEqualTo("OK");
    }

    @Test
    void aDurableDatabaseOfTheSamePartitionWaitsForDisksOnlyToWrite() {
        assertThat(isAnsweredUnsynced(1, "SET k new")).isTrue();
        assertThat(unsyncedResultOf(new ClientRequest.Read(ReadRequest.linearizable(DURABLE_KEY))))
                .isNotEqualTo("pending");
        assertThat(unsyncedResultOf(new ClientRequest.Count(0, new Database(2), true)))
                .isNotEqualTo("pending");

        assertThat(isAnsweredUnsynced(2, "SET k v")).isFalse();
        run("settle");

        assertThat(done().relaxedTerm()).isZero();
    }

    @Test
    void whatReachesBeyondTheDatabaseWaitsForDisks() {
        for (String line : List.of("COPY k k DB 2", "SET k new;PUBLISH channel message")) {
            assertThat(isAnsweredUnsynced(1, line)).as(line).isFalse();
            run("settle");
            assertThat(replies()).doesNotContain("ERR");
        }
        WriteRequest one = WriteRequest.of(put(KEY));
        WriteRequest both = new WriteRequest(List.of(put(KEY), put(DURABLE_KEY)), Optional.empty());
        assertThat(unsyncedResultOf(new ClientRequest.Write(one))).isNotEqualTo("pending");
        assertThat(unsyncedResultOf(new ClientRequest.Write(both))).isEqualTo("pending");
        assertThat(unsyncedResultOf(new ClientRequest.Write(one.withAcks(2)))).isEqualTo("pending");
    }

    @Test
    void theResponseToARetryWaitsForTheDisksThatItCounts() {
        var write =
                new ClientRequest.Write(new WriteRequest(put(KEY), Optional.of(IdempotencyKey.of(KEY, "once", KEY))));
        assertThat(unsyncedResultOf(write)).isNotEqualTo("pending");

        assertThat(unsyncedResultOf(write)).isEqualTo("pending");
    }

    @Test
    void aReadNamesAPositionBeforeTheNextWriteOfItsKey() {
        assertThat(isAnsweredUnsynced(1, "SET k new")).isTrue();
        cluster.worker("w1").beginIteration();
        cluster.write("other", "w1", WriteRequest.of(put(RELAXED.stored(Bytes.utf8("other")))), TIMEOUT_NANOS);
        cluster.read("w1", ReadRequest.linearizable(KEY), TIMEOUT_NANOS);
        cluster.write("next", "w1", WriteRequest.of(put(KEY)), TIMEOUT_NANOS);
        cluster.worker("w1").endIteration();
        run("settle");

        ReadOutcome read = ((ClientReply.Read) cluster.response("read")).outcome();
        assertThat(cluster.result("read")).contains("new");
        assertThat(read.answeredBy().orElseThrow().applied())
                .isLessThan(((Outcome.Applied) cluster.outcome("next").orElseThrow()).revision());
    }

    @Test
    void everyReadSeesAnAnsweredWrite() {
        var linearizable = new ClientRequest.Read(ReadRequest.linearizable(KEY));
        assertThat(unsyncedResultOf(linearizable)).contains("old");
        assertThat(isAnsweredUnsynced(1, "SET k new", "SET other v")).isTrue();

        assertThat(isAnsweredUnsynced(1, "GET k")).isTrue();
        assertThat(replies()).isEqualTo("new");
        assertThat(unsyncedResultOf(new ClientRequest.Read(ReadRequest.bounded(KEY, 60_000))))
                .contains("new");
        assertThat(unsyncedResultOf(linearizable)).contains("new");
        assertThat(unsyncedResultOf(new ClientRequest.Count(0, RELAXED, true))).isEqualTo("pending");
        run("settle");
        assertThat(((ClientReply.Counted) cluster.response("request")).counts().orElseThrow())
                .extracting(KeyCounts::keys)
                .containsExactly(2L);
    }

    @Test
    void nothingIsAnsweredASecondAfterAWriteThatIsStillUncommitted() {
        assertThat(isAnsweredUnsynced(1, "SET k first")).isTrue();
        run("sync", "deliver");
        assertThat(isAnsweredUnsynced(1, "SET k second")).isTrue();
        run("wait 999ms");
        send(1, "SET k third");
        cluster.deliver();
        run("wait 1ms");

        write("w1", "w2", "w3");
        assertThat(isPending()).isTrue();
        run("settle");

        assertThat(replies()).isEqualTo("OK");
    }
}
