package io.quorate.core.activity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.ReadRequest;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.RedisBatch;
import io.quorate.redis.LeaderCommands;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HotKeysTest {
    private static final int PARTITIONS = 64;
    private static final ClusterMap MAP = new ClusterMap(1, Optional.empty(), PARTITIONS, 1, 1, Map.of(), Map.of());
    private static final Bytes HOT = Bytes.utf8("hot");

    private static HotKeys.HotKey hot(Bytes key) {
        return new HotKeys.HotKey(key, MAP.partitioning().of(key));
    }

    private static ClientRequest read(Bytes key) {
        return new ClientRequest.Read(ReadRequest.linearizable(key));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void aKeyWithATenthOfAPeriodicLoadStandsOutAmongUniqueKeys(long seed) {
        HotKeys hotKeys = new HotKeys(LeaderCommands.ENGINE, new Random(seed)::nextInt, 0);
        for (int i = 0; i < 200_000; i++) {
            hotKeys.count(read(i % 10 == 3 ? HOT : Bytes.utf8("cold" + i)), MAP);
        }

        HotKeys.Rates rates = hotKeys.rates(HotKeys.WINDOW_NANOS);
        assertThat(rates.keys().keySet()).first().isEqualTo(hot(HOT));
        assertThat(rates.keys().get(hot(HOT))).isCloseTo(2_000, withinPercentage(35));
        assertThat(rates.keys().values().stream().skip(1)).allMatch(rate -> rate < 100);
        assertThat(rates.partitions().keySet()).first().isEqualTo(new Partitioning(PARTITIONS).of(HOT));
    }

    @Test
    void aLightLoadIsCountedExactlyAndForgottenAfterTwoWindows() {
        HotKeys hotKeys = new HotKeys(LeaderCommands.ENGINE, new Random(1)::nextInt, 0);
        AtomicCommand get = new Arguments(List.of(Bytes.utf8("GET"), HOT));
        var pipeline = new RedisBatch(7, PARTITIONS, new Database(1), 100, false, Collections.nCopies(50, get));
        hotKeys.count(new ClientRequest.Redis(pipeline), MAP);
        hotKeys.tick(HotKeys.WINDOW_NANOS);

        assertThat(hotKeys.rates(HotKeys.WINDOW_NANOS))
                .isEqualTo(new HotKeys.Rates(Map.of(hot(new Database(1).stored(HOT)), 5.0), Map.of(7, 5.0)));

        hotKeys.tick(2 * HotKeys.WINDOW_NANOS);
        assertThat(hotKeys.rates(2 * HotKeys.WINDOW_NANOS).keys()).isEmpty();
    }

    @Test
    void onlyTheStartOfALongKeyIsKeptWithThePartitionOfTheWhole() {
        HotKeys hotKeys = new HotKeys(LeaderCommands.ENGINE, new Random(1)::nextInt, 0);
        Bytes key = Bytes.utf8("€".repeat(100_000));
        AtomicCommand get = new Arguments(List.of(Bytes.utf8("GET"), key));
        hotKeys.count(
                new ClientRequest.Redis(new RedisBatch(7, PARTITIONS, Database.SHARDED, 100, false, List.of(get))),
                MAP);

        assertThat(hotKeys.rates(0).keys())
                .containsOnlyKeys(new HotKeys.HotKey(
                        Bytes.utf8("€".repeat(1_365) + "…"), MAP.partitioning().of(key)));
    }

    @Test
    void theNumberOfCountersIsBounded() {
        FrequentItems<Integer> items = new FrequentItems<>();
        IntStream.range(0, 10_000).forEach(item -> items.add(item, item));

        assertThat(FrequentItems.rates(items, new FrequentItems<>(), 1, Integer.MAX_VALUE))
                .hasSizeBetween(1, FrequentItems.MAX_ITEMS);
    }

    @Test
    void slowRequestsShowNoInternalCommand() {
        var slow = new SlowRequests(LeaderCommands.ENGINE);
        for (String name : List.of(InternalCommands.UNMARK, InternalCommands.UPLOAD, "PING")) {
            var batch = RedisBatch.of(0, 1, true, List.of(new Arguments(List.of(Bytes.utf8(name), Bytes.utf8("k")))));
            slow.add(new ClientRequest.Redis(batch), 0, new SlowRequests.Timing(0, 0, 1, "w1"), new Now(0, 0));
        }

        assertThat(slow.recent(0)).map(SlowRequests.Request::operation).containsExactlyInAnyOrder("write", "PING");
    }
}
