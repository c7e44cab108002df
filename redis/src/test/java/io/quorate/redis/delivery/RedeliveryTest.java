package io.quorate.redis.delivery;

import static io.quorate.core.key.StoredText.inDatabase;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.redis.PartitionFixture;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two gateways that pop from one database. */
class RedeliveryTest {
    private static final String GATEWAY = "0000000000000001";

    private final PartitionFixture partition = new PartitionFixture();
    private final DeliveryTracker gateway = new DeliveryTracker(1, DeliveryTracker.LEASE_SWEEPS);
    private final DeliveryTracker other = new DeliveryTracker(-2, DeliveryTracker.LEASE_SWEEPS);
    private long nowMillis;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LPOP l",
                "RPOP l 2",
                "BLPOP none l 0",
                "BRPOP l 0",
                "LMPOP 2 none l left COUNT 2",
                "BLMPOP 0 1 l RIGHT COUNT 2",
                "SPOP s",
                "SPOP s 2",
                "ZPOPMIN z",
                "ZPOPMAX z 2",
                "BZPOPMIN z 0",
                "BZPOPMAX none z 0",
                "ZMPOP 1 z MIN COUNT 2",
                "BZMPOP 0 1 z MAX"
            })
    void abandonedPopsAreUndoneExactly(String command) {
        calls("RPUSH l a b c", "SADD s 1 2 3", "ZADD z -inf a 0.1 b 1e300 c", "PEXPIREAT l 5000");
        String[] contents = {"LRANGE l 0 -1", "SMEMBERS s", "ZRANGE z 0 -1 WITHSCORES", "PEXPIRETIME l"};
        List<Reply> before = calls(contents);
        gateway.abandon(pop(command));
        gateway.abandon(pop(command));
        assertThat(calls(contents)).isNotEqualTo(before);
        sweep(1, gateway);
        assertThat(calls(contents)).isEqualTo(before);
        assertThat(gateway.redelivered()).isEqualTo(2);
    }

    @Test
    void onlyTheUnconfirmedPopsOfASilentGatewayAreUndone() {
        calls("RPUSH l a b");
        gateway.confirm(pop("LPOP l"));
        pop("LPOP l");
        sweep(20, gateway, other);
        sweep(DeliveryTracker.LEASE_SWEEPS - 1, other);
        assertThat(calls("LLEN l")).containsExactly(Reply.ZERO);
        sweep(1, other);
        assertThat(calls("LLEN l", "LINDEX l 0")).containsExactly(Reply.ONE, Reply.bulk("b"));
    }

    @ParameterizedTest
    @CsvSource({
        "RPUSH q a, BRPOP q 0, LRANGE %s 0 -1",
        "RPUSH q a b a, LPOP q 3, LRANGE %s 0 -1",
        "SADD q 1 2, SPOP q 2, SMEMBERS %s",
        "ZADD q 1 a 2 b, ZPOPMAX q 2, ZRANGE %s 0 -1 WITHSCORES"
    })
    void aPopThatIsNeverDeliveredEndsInAnotherKey(String push, String pop, String read) {
        calls(push, "PEXPIREAT q 5000");
        List<Reply> before = calls(read.formatted("q"), "PEXPIRETIME q");
        for (int returns = 0; returns < 5; returns++) {
            gateway.abandon(pop(pop));
            sweep(1, gateway);
            assertThat(calls(read.formatted("q"), "PEXPIRETIME q")).isEqualTo(before);
        }

        pop(pop);
        sweep(2 * DeliveryTracker.LEASE_SWEEPS, other);

        assertThat(calls("EXISTS q")).containsExactly(Reply.ZERO);
        assertThat(calls(read.formatted("q:quorate-undelivered"), "PEXPIRETIME q:quorate-undelivered"))
                .isEqualTo(before);
    }

    @Test
    void equalElementsDoNotAddUpTheirReturns() {
        calls("RPUSH q" + " tick".repeat(20));
        for (int round = 0; round < 20; round++) {
            IntStream.range(round, 20).forEach(_ -> gateway.abandon(pop("LPOP q")));
            sweep(1, gateway);
            gateway.confirm(pop("LPOP q"));
        }
        assertThat(calls("EXISTS q:quorate-undelivered")).containsExactly(Reply.ZERO);
    }

    @Test
    void theCountsOfElementsThatNobodyPopsAreLimited() {
        calls("RPUSH q "
                + String.join(
                        " ", IntStream.range(0, 1_100).mapToObj(String::valueOf).toList()));
        IntStream.range(0, 1_100).forEach(_ -> gateway.abandon(pop("LPOP q")));
        sweep(2, gateway);

        Record leases =
                partition.unexpired(InternalRecord.LEASES.in(new Database(1))).orElseThrow();
        assertThat(StoredCollection.lengthOf(leases.value())).isEqualTo(1_024 + 2);
    }

    @ParameterizedTest
    @CsvSource({"7, 01, false", "8, 0201, true"})
    void theCountOfReturnsHasAFixedFormatFromItsLevel(int level, String start, boolean isCounted) {
        partition.level = level;
        calls("RPUSH l a");
        gateway.abandon(pop("RPOP l"));
        sweep(1, gateway);
        assertThat(field(InternalRecord.LEASES, "00").isPresent()).isEqualTo(isCounted);
        assertThat(field(InternalRecord.LEASES, "7ef80fe3c1d0433000000001"))
                .isEqualTo(Optional.of(hex("010000000000000000")).filter(_ -> isCounted));

        pop("RPOP l");

        assertThat(field(InternalRecord.ELEMENTS, GATEWAY + "0000000000000002"))
                .contains(hex(start + "7fffffffffffffff000000055250555348000000016c0000000161"));
    }

    @Test
    void aRenewalIsSmallHoweverManyJobsRun() {
        calls("RPUSH l" + " job".repeat(3_000) + " " + "e".repeat(8 << 20));
        IntStream.rangeClosed(0, 3_000).forEach(_ -> pop("LPOP l"));

        partition.run(gateway.next(0).orElseThrow().command());

        assertThat(partition.wasLong).isFalse();
        assertThat(partition.loggedBytes).isBetween(1L, 8_192L);
    }

    @Test
    void aGatewayWithoutDeliveriesWritesNothing() {
        calls("RPUSH l a");
        gateway.confirm(pop("LPOP l"));
        gateway.begin();
        sweep(1, gateway);
        var before = new TreeMap<>(partition.keys);

        sweep(3, gateway, other);

        assertThat(partition.keys).isEqualTo(before);
        assertThat(field(InternalRecord.LEASES, GATEWAY)).isEmpty();
    }

    @Test
    void aDelayedSweepLeavesLaterPopsAndADelayedPopIsUndone() {
        calls("RPUSH l a b");
        long late = gateway.begin();
        gateway.abandon(late);
        Arguments delayed = gateway.next(0).orElseThrow().command();
        pop("LPOP l");
        partition.run(gateway.wrap(late, parse("LPOP l")));
        partition.run(delayed);
        assertThat(calls("LLEN l", "LINDEX l 0")).containsExactly(Reply.ONE, Reply.bulk("b"));
    }

    @Test
    void aLargeElementWaitsWhileItsKeyHasAnotherType() {
        String element = "e".repeat(5 << 20);
        calls("RPUSH l " + element);
        gateway.abandon(pop("LPOP l"));
        calls("SET l text");
        sweep(2, gateway);
        assertThat(calls("GETDEL l")).containsExactly(Reply.bulk("text"));
        sweep(1, gateway);
        assertThat(calls("LPOP l")).containsExactly(Reply.bulk(element));
        partition.assertConsistent();
    }

    @ParameterizedTest
    @CsvSource({"RPUSH k, BRPOP k 0, PING", "SADD k, SPOP k, PING", "ZADD k 1, BZPOPMIN k 0, ZADD k 2 other"})
    @Tag("slow")
    void theMemoryThatAcceptsAnElementSufficesToPopItAndPutItBack(String push, String pop, String then) {
        partition.countsEncodedChanges = true;
        calls("RPUSH small " + "job ".repeat(200).strip());
        long[] others = LongStream.range(0, 100).map(_ -> pop("LPOP small")).toArray();
        String large = push + " " + "e".repeat(8 << 20);
        calls(large);
        long neededByPush = partition.reservedBytes;
        calls(then);
        partition.memoryBytes = neededByPush;
        assertThat(calls(pop).getFirst()).as("without redelivery").isNotInstanceOf(Reply.ErrorReply.class);

        calls("DEL k", large);
        gateway.abandon(pop(pop));
        LongStream.of(others).forEach(gateway::abandon);
        sweep(3, gateway);
        assertThat(gateway.redelivered()).isEqualTo(101);
        gateway.confirm(pop(pop));
        sweep(1, gateway);
        assertThat(gateway.isConfirming()).isFalse();
        partition.assertConsistent();
    }

    @Test
    void aSweepPutsBackNoMoreThanFitsIntoMemory() {
        partition.countsEncodedChanges = true;
        calls("RPUSH a " + "e".repeat(3 << 20), "RPUSH b " + "e".repeat(16 << 20));
        long neededByPush = partition.reservedBytes;
        gateway.abandon(pop("LPOP b"));
        gateway.abandon(pop("LPOP a"));
        partition.memoryBytes = neededByPush;
        sweep(2, gateway);
        assertThat(calls("LLEN a", "LLEN b")).containsExactly(Reply.ONE, Reply.ONE);
    }

    @Test
    void aSweepThatLacksMemoryDelaysNoConfirmation() {
        calls("RPUSH a " + "e".repeat(5 << 20), "RPUSH b job");
        gateway.abandon(pop("LPOP a"));
        gateway.confirm(pop("LPOP b"));
        partition.memoryBytes = 2 << 20;
        sweep(1, gateway);
        assertThat(gateway.redelivered()).isZero();
        assertThat(gateway.isConfirming()).isFalse();
    }

    /** Release 0.4.0 accepted such writes from database 0 and over HTTP. */
    @ParameterizedTest
    @CsvSource({"leases, SET x text, 2", "leases, RPUSH x a, 2", "leases, SET y text, 2", "values, SET x text, 1"})
    void aForeignValueInAReservedKeyIsReplaced(String name, String write, int kept) {
        calls("RPUSH l a b", write);
        gateway.abandon(pop("LPOP l"));
        Record foreign = partition.keys.remove(new Database(1).stored(Bytes.utf8("x")));
        partition.keys.compute(Bytes.utf8(inDatabase(1, ".quorate-delivery-") + name), (_, _) -> foreign);
        gateway.abandon(pop("LPOP l"));
        sweep(1, gateway);
        assertThat(calls("LLEN l", "LINDEX l -1")).containsExactly(new Reply.Int(kept), Reply.bulk("b"));
    }

    @Test
    void theTtlOfAReservedKeyIsRemoved() {
        calls("RPUSH l a");
        pop("LPOP l");
        Bytes key = InternalRecord.ELEMENTS.in(new Database(1));
        partition.keys.computeIfPresent(key, (_, stored) -> Record.of(stored.value(), stored.revision(), 0, 5_000));
        sweep(1, gateway);
        assertThat(partition.unexpired(key).map(Record::expiresMillis)).contains(Record.NEVER);
    }

    @Test
    void aPendingDeliveryHasAFixedFormat() {
        calls("RPUSH l a");
        pop("RPOP l");
        assertThat(field(InternalRecord.LEASES, GATEWAY)).contains(hex("0000000000000001"));
        assertThat(Stream.of(InternalRecord.LEASES, InternalRecord.ELEMENTS)
                        .flatMap(key -> field(key, GATEWAY + "0000000000000001").stream()))
                .containsExactly(
                        hex("00000000000000000000000000000001"),
                        hex("017fffffffffffffff000000055250555348000000016c0000000161"));
        assertThat(partition.call("DEL", ".quorate-delivery-leases")).isEqualTo(Reply.ZERO);
    }

    private Optional<Bytes> field(InternalRecord record, String digits) {
        Record stored = partition.unexpired(record.in(new Database(1))).orElseThrow();
        return StoredCollection.open(stored.value(), (_, _) -> null)
                .dictionary()
                .get(hex(digits));
    }

    private static Bytes hex(String digits) {
        return Bytes.wrap(HexFormat.of().parseHex(digits));
    }

    private long pop(String command) {
        long number = gateway.begin();
        assertThat(gateway.popped(number, partition.run(gateway.wrap(number, parse(command)))))
                .isTrue();
        return number;
    }

    private void sweep(int times, DeliveryTracker... trackers) {
        for (int i = 0; i < times; i++) {
            nowMillis += DeliveryTracker.SWEEP_MILLIS;
            for (DeliveryTracker tracker : trackers) {
                for (var next = tracker.next(nowMillis); next.isPresent(); next = tracker.next(nowMillis)) {
                    var request = next.get();
                    var outcome = new RedisOutcome.Done(List.of(partition.run(request.command())), 0, 0, false);
                    tracker.ended(request, outcome, nowMillis);
                }
            }
        }
    }

    private List<Reply> calls(String... commands) {
        return Stream.of(commands).map(command -> partition.run(parse(command))).toList();
    }

    private static Arguments parse(String command) {
        return PartitionFixture.command(List.of(command.split(" ", -1)));
    }
}
