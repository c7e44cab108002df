package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Commands on sets and lists whose pages are only in the store. */
class ColdCollectionsTest extends RedisScenario {

    @BeforeEach
    void storeAndEvict() {
        String members =
                IntStream.range(0, 2_000).mapToObj(index -> "m" + index).collect(Collectors.joining(" "));
        call(1, "SADD set " + members, "RPUSH list " + members, "SADD few m7 x", "SET text v");
        run("checkpoint w1", "evict w1");
    }

    @Test
    void aRandomPopKeepsItsChoiceWhilePagesAreLoaded() {
        assertThat(call(1, "SPOP set")).startsWith("m");
        assertThat(drawnSeeds).isEqualTo(1);
    }

    @Test
    void searchesAndProbesLoadTheirPages() {
        assertThat(call(1, "LREM list -1 m3", "LPOS list m1999", "SINTERCARD 2 set few", "SDIFFSTORE few few set"))
                .isEqualTo("1 1998 1 1");
    }

    @Test
    void aRunOfAdditionsLoadsItsPagesTogether() {
        send(
                1,
                IntStream.range(1_950, 2_050)
                        .mapToObj(index -> "SADD set m" + index)
                        .toArray(String[]::new));
        awaitReply();
        assertThat(replies()).isEqualTo(("0 ".repeat(50) + "1 ".repeat(50)).strip());
    }

    @Test
    void aScanInATransactionFiltersByType() {
        assertThat(call(1, "SADD new a;SCAN 0 TYPE set;SCAN 0 TYPE string"))
                .isEqualTo("[1 [0 [few new set]] [0 [text]]]");
    }
}
