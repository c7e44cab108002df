package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.client.http.WorkerReplies;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Bulk writes and multi-key reads, against two scripted workers that each lead one partition. */
@Timeout(60)
class BulkCallsTest {
    private static final Revision REVISION = new Revision(7, 41);
    private static final String APPLIED = "{\"status\":201,\"revision\":\"7-41\"}";
    private static final Value VALUE = Value.json("v");

    @AutoClose
    private final ScriptedWorker w1 = new ScriptedWorker();

    @AutoClose
    private final ScriptedWorker w2 = new ScriptedWorker();

    @AutoClose
    private final QuorateClient client =
            QuorateClient.builder().address(w1.address()).build();

    BulkCallsTest() {
        w1.serveMap("""
                {"version":1,"partitions":2,"routes":{"0":{"partition":0,"leader":{"worker":"w1"}},
                 "1":{"partition":1,"leader":{"worker":"w2"}}},
                 "workers":{"w1":{"http":"%s"},"w2":{"http":"%s"}}}""".formatted(w1.address(), w2.address()));
    }

    private static List<Bytes> keys(int partition, int count) {
        return IntStream.range(0, 100_000)
                .mapToObj(i -> Bytes.utf8("k" + i))
                .filter(key -> new Partitioning(2).of(key) == partition)
                .limit(count)
                .toList();
    }

    private static List<Command> puts(Stream<Bytes> keys) {
        return keys.<Command>map(key -> new Command.Put(key, VALUE)).toList();
    }

    private static ScriptedWorker.Step items(List<String> items) {
        return ScriptedWorker.with(200, Map.of(), "{\"items\":[" + String.join(",", items) + "]}");
    }

    private static String problem(Problem problem) {
        return WorkerReplies.problemBody(problem, "not_applied");
    }

    @Test
    void eachPartitionsCommandsGoToItsLeaderWithoutAnIdempotencyKey() {
        w1.then(items(Collections.nCopies(128, APPLIED)));
        w2.then(items(Collections.nCopies(20, problem(Problem.CONDITION_FAILED))));

        List<BulkResult> results = client.bulkWrite(puts(Stream.concat(keys(1, 20).stream(), keys(0, 256).stream())));

        assertThat(results.subList(0, 20)).containsOnly(new BulkResult.ConditionFailed(false));
        assertThat(results.subList(20, 276)).containsOnly(new BulkResult.Applied(REVISION));
        assertThat(w1.received()).hasSize(2);
        assertThat(w2.received().getFirst().headers().keySet()).noneMatch("Idempotency-Key"::equalsIgnoreCase);
    }

    @Test
    void aConditionThatFailsAfterALostResponseIsInDoubt() {
        w1.then(ScriptedWorker.disconnect());
        w2.then(items(List.of(problem(Problem.CONDITION_FAILED))));
        Command put = new Command.Put(keys(0, 1).getFirst(), VALUE, new Condition.Absent(), new Lifetime.Until(5));

        assertThat(client.bulkWrite(List.of(put))).containsExactly(new BulkResult.ConditionFailed(true));
        assertThat(w2.received().getFirst().body()).contains("\"expiresMillis\":5,\"ifNoneMatch\":\"*\"");
    }

    @Test
    void anOutageStopsEachSenderAfterOneRequestAndFailsTheRestForTheSameReason() {
        w1.then(ScriptedWorker.with(507, Map.of(), problem(Problem.DISK_FULL)));
        try (QuorateClient impatient = QuorateClient.builder()
                .address(w1.address())
                .retryPolicy((_, _) -> Optional.empty())
                .build()) {
            assertThat(impatient.bulkWrite(puts(keys(0, 20 * 128).stream())))
                    .containsOnly(new BulkResult.NotApplied(WorkerReplies.refusal(Problem.DISK_FULL)));
        }
        assertThat(w1.received()).hasSize(16);
    }

    @Test
    void anAdditionIsRejectedBecauseItCannotBeRepeated() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> client.bulkWrite(List.of(new Command.Add(Bytes.utf8("n"), 1))));
        assertThat(client.bulkWrite(List.of())).isEmpty();
        assertThat(w1.received()).isEmpty();
    }

    @Test
    void recordsHaveTheirTimesAndOneFailedReadFailsTheCall() {
        String found = "{\"status\":200,\"value\":\"v\",\"revision\":\"7-41\",\"modifiedMillis\":3,"
                + "\"expiresMillis\":9223372036854775806}";
        w1.then(items(List.of(found, problem(Problem.KEY_NOT_FOUND))))
                .then(items(List.of(problem(Problem.KEY_NOT_FOUND), problem(Problem.VALUE_TOO_LARGE))));

        assertThat(client.getRecords(keys(0, 2)))
                .isEqualTo(new RecordsResult.Records(
                        List.of(Optional.of(Record.of(VALUE, REVISION, 3, Long.MAX_VALUE - 1)), Optional.empty())));
        assertThat(client.getRecords(keys(0, 2)))
                .isEqualTo(new RecordsResult.NotServed(WorkerReplies.refusal(Problem.VALUE_TOO_LARGE)));
    }
}
