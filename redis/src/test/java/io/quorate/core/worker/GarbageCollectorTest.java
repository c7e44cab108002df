package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.replica.resource.DiskSpace;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A list of 2,000 leaves is trimmed to 10, which takes the leader four steps to reclaim. */
class GarbageCollectorTest extends RedisScenario {

    private static final String PUSH = "RPUSH list" + (" " + "e".repeat(300)).repeat(2_000);
    private static final String TRIM = "LTRIM list -10 -1";

    /** The leaves, and at most one page above them. */
    private static final int KEPT_PAGES = 12;

    @BeforeEach
    void theListIsOnlyInTheStores() {
        call(1, PUSH);
        run("wait 200ms", "settle");
        List.of("w1", "w2", "w3").forEach(worker -> run("checkpoint " + worker, "evict " + worker));
    }

    private List<Bytes> storedPages(String worker) {
        run("checkpoint " + worker);
        return pagesOf(cluster.worker(worker));
    }

    private void pass(int steps) {
        IntStream.range(0, steps).forEach(_ -> run("wait 10ms", "settle"));
    }

    private void assertIsReclaimed(String worker) {
        pass(30);
        assertThat(storedPages(worker)).hasSizeBetween(10, KEPT_PAGES).noneMatch(PageKeys::isGarbage);
        assertThat(call(1, "LLEN list;LPOS list absent")).isEqualTo("[10 nil]");
    }

    @Test
    void itWorksInStepsOnAFullDiskAndLeavesTheKeyAlone() {
        cluster.worker("w1").act(core -> core.backpressure().disk(DiskSpace.EXHAUSTED, false));
        assertThat(call(1, TRIM)).isEqualTo("OK");
        pass(1);
        assertThat(storedPages("w1")).hasSizeBetween(500, 1_800);
        List<Object> keys = storedKeys();

        assertIsReclaimed("w1");
        assertIsReclaimed("w2");
        assertThat(storedKeys()).isEqualTo(keys);
    }

    private List<Object> storedKeys() {
        return cluster.worker("w1").disk.content(ScenarioCluster.PARTITION).entrySet().stream()
                .filter(each -> each.getKey().space() == Space.KEYS)
                .<Object>map(each -> each.getValue())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aRestartedFollowerContinuesAsTheLeader(int steps) {
        call(1, TRIM);
        pass(steps);
        run("checkpoint w2", "crash w1", "crash w2", "restart w2");
        attach(cluster.worker("w2"));
        assertThat(pagesOf(cluster.worker("w2"))).hasSizeGreaterThan(KEPT_PAGES);
        run("fence w2 w3 term 2", "wait 2s", "settle", "lead w2 term 2", "settle");

        assertIsReclaimed("w2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEL list", "FLUSHDB", "PEXPIRE list 1"})
    void aRemovalOfTheCollectionLeavesNothingBehind(String removal) {
        call(1, TRIM);
        pass(1);
        call(1, removal);
        pass(100);
        assertThat(storedPages("w1")).isEmpty();
    }

    @Test
    void anEarlierClearDoesNotHideGarbage() {
        call(1, "FLUSHDB");
        call(1, PUSH);
        call(1, TRIM);
        assertIsReclaimed("w1");
    }

    @Test
    void theGarbageOfALongRequestIsReclaimed() {
        String large = ("SET text " + "v".repeat(900_000) + ";").repeat(3);
        assertThat(call(1, PUSH + ";" + large + TRIM)).isEqualTo("[4000 OK OK OK OK]");
        assertIsReclaimed("w1");
    }
}
