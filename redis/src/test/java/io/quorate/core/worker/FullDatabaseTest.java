package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.cluster.SizeLimit.Policy;
import io.quorate.core.key.Database;
import io.quorate.core.replica.resource.DiskSpace;
import io.quorate.redis.delivery.DeliveryTracker;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A database or a disk that is full can be cleaned up, and then accepts the very next write. */
class FullDatabaseTest extends RedisScenario {
    private static final String VALUE = "v".repeat(1_000);

    private void fillToTwiceTheLimit() {
        call(1, "XADD s 1-1 f v", "XADD s 2-1 f v", "XGROUP CREATE s g 0", "XREADGROUP GROUP g c COUNT 1 STREAMS s >");
        call(1, "SADD set a b", "SET string v", "RPUSH jobs a b");
        IntStream.range(0, 8).forEach(_ -> call(1, "RPUSH big" + (" " + VALUE).repeat(100)));
        limits = List.of(new SizeLimit(new Database(1), 400_000, Policy.NOEVICTION));
        assertThat(call(1, "SET more 1")).startsWith("OOM ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "XGROUP DESTROY s g",
                "XGROUP DELCONSUMER s g c",
                "XGROUP SETID s g $",
                "XREADGROUP GROUP g c STREAMS s >",
                "XCLAIM s g d 0 1-1",
                "XAUTOCLAIM s g d 0 0",
                "SMOVE set other a",
                "RENAME big trash",
                "RENAMENX string trash",
                "MOVE big 2",
                "LMOVE jobs active LEFT RIGHT",
                "XACK s g 1-1;XGROUP DELCONSUMER s g c;RENAME s old"
            })
    void cleanupRunsFarAboveTheLimit(String command) {
        fillToTwiceTheLimit();
        assertThat(call(1, command)).doesNotContain("OOM", "ERR");
    }

    @Test
    void consumersHaveOnlyAReserve() {
        fillToTwiceTheLimit();
        call(1, "LTRIM jobs 0 0");
        long accepted = IntStream.range(0, 200)
                .takeWhile(_ -> !call(1, "LREM jobs 1 none;RPUSH done " + VALUE).contains("OOM"))
                .count();
        assertThat(accepted).isBetween(30L, 45L);
    }

    @Test
    void aQueueThatOnePopHasDrainedAcceptsJobsWhileTheDeliveryIsPending() {
        fillToTwiceTheLimit();
        DeliveryTracker gateway = new DeliveryTracker(3, DeliveryTracker.LEASE_SWEEPS);
        for (int pop = 0; pop < 8; pop++) {
            send(1, List.of(gateway.wrap(gateway.begin(), (io.quorate.core.redis.Arguments)
                    atomicCommand("LPOP big 100"))));
            awaitReply();
            assertThat(replies()).contains("(1000 bytes)");
        }
        assertThat(call(1, "RPUSH big next")).isEqualTo("1");
    }

    /** Valkey 9.1 needs more than the limit for each of these collections. */
    @ParameterizedTest
    @CsvSource({
        "XADD k%1$d * temperature_celsius 21 relative_humidity %2$d sensor_identifier 7, 64000",
        "SADD k%d 1%03d, 9000",
        "'ZADD k%1$d %2$d %2$d', 16000",
        "HSET k%1$d %2$d 1700000000%2$03d, 44000",
        "RPUSH k%d 100000%03d, 22000"
    })
    void whatFitsIntoTheCompactEncodingsOfRedisFitsALimit(String command, long limit) {
        limits = List.of(new SizeLimit(new Database(1), limit, Policy.NOEVICTION));
        for (int key = 0; key < 30; key++) {
            int name = key;
            call(
                    1,
                    IntStream.range(0, 120)
                            .mapToObj(at -> command.formatted(name, at))
                            .toArray(String[]::new));
        }
        run("wait 3000ms", "settle");
        assertThat(call(1, "SET more 1")).isEqualTo("OK");
        limits = List.of(new SizeLimit(new Database(1), limit / 2, Policy.NOEVICTION));
        assertThat(call(1, "SET more 1")).startsWith("OOM ");
    }

    @Test
    void aKeyCannotBeMovedIntoAFullDatabase() {
        fillToTwiceTheLimit();
        assertThat(call(2, "SET moved 1", "MOVE moved 1")).startsWith("OK OOM ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"XGROUP DESTROY s g", "XGROUP DELCONSUMER s g c", "XGROUP SETID s g $"})
    void groupsAreCleanedUpOnAnExhaustedDisk(String command) {
        fillToTwiceTheLimit();
        limits = List.of();
        cluster.worker("w1").act(core -> core.backpressure().disk(DiskSpace.EXHAUSTED, false));
        assertThat(call(1, "XGROUP CREATE s other 0")).startsWith("MISCONF ");
        assertThat(call(1, command)).doesNotContain("MISCONF", "ERR");
    }

    static Stream<Arguments> removalsAndWrites() {
        return Stream.of("DEL big", "UNLINK big", "FLUSHDB", "LTRIM big 0 9", "PEXPIRE big 100")
                .flatMap(removal -> Stream.of("short", "long", "http").map(write -> Arguments.of(removal, write)));
    }

    @ParameterizedTest
    @MethodSource("removalsAndWrites")
    void theNextWriteSucceedsOnceThereIsRoom(String removal, String write) {
        fillToTwiceTheLimit();
        // The sweeper pauses after it has removed this key.
        call(1, "PEXPIRE string 1");
        for (int step = 0; step < 8; step++) {
            run("wait 10ms", "settle");
        }
        call(1, removal);
        if (removal.startsWith("PEXPIRE")) {
            run("wait 50ms", "settle", "wait 51ms", "settle");
        }
        switch (write) {
            case "short" -> assertThat(call(1, "SET more 1")).isEqualTo("OK");
            case "long" ->
                assertThat(call(
                                1,
                                IntStream.range(0, 2_100)
                                        .mapToObj(_ -> "SET more 1")
                                        .collect(Collectors.joining(";"))))
                        .startsWith("[OK ");
            default -> assertThat(putOverHttp()).doesNotContain("disk-full", "overloaded", "pending");
        }
        assertThat(call(1, "GET more")).isEqualTo("1");
    }

    /** Their TTL makes the keys candidates, and the eviction then finds that they have expired. */
    @Test
    void aWriteOutlastsAnEvictionThatFreesNothing() {
        IntStream.range(0, 20).forEach(key -> call(1, "SET key" + key + " " + VALUE));
        limits = List.of(new SizeLimit(new Database(1), 18_000, Policy.VOLATILE_TTL));
        call(1, "SET more 1");
        assertThat(call(1, "SET more 1")).startsWith("OOM ");
        // The sweeper's pause ends, so that it removes the keys during the eviction.
        run("wait 1000ms", "settle");
        call(
                1,
                IntStream.range(0, 20)
                        .mapToObj(key -> "PEXPIRE key" + key + " 1")
                        .collect(Collectors.joining(";")));
        run("wait 2ms");
        assertThat(call(1, "SET more 1")).isEqualTo("OK");
    }

    private String putOverHttp() {
        var put = new Command.Put(
                new Database(1).stored(Bytes.utf8("more")),
                Value.raw(Bytes.utf8("1"), ""),
                Condition.ALWAYS,
                Lifetime.FOREVER);
        cluster.write("put", "w3", WriteRequest.of(put), TIMEOUT_NANOS);
        for (int step = 0; step < 200; step++) {
            run("settle", "wait 10ms");
        }
        return cluster.result("put");
    }
}
