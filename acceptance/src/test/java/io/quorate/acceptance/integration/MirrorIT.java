package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Element;
import io.quorate.api.Lifetime;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.client.CountResult;
import io.quorate.client.ElementsResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReadResult;
import io.quorate.test.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code quorate mirror} between two clusters. */
@Tag("extended")
class MirrorIT {
    @Test
    void replicatesBothWaysAndCatchesUpAfterAnOutage() throws IOException {
        try (TestCluster here = TestCluster.launch(1);
                TestCluster there = TestCluster.launch(1);
                QuorateClient a = client(here);
                QuorateClient b = client(there);
                Programs programs = new Programs()) {
            String mirror =
                    "quorate mirror --both-ways --controller " + here.address("c1") + " --to " + there.address("c1");
            String metrics = "127.0.0.1:" + PortBlock.free();
            for (int i = 0; i < 6; i++) {
                a.put(Bytes.wrap(new byte[] {-1, (byte) i}), Value.raw(Bytes.wrap(new byte[1 << 20]), "image/png"));
            }
            a.put(Bytes.utf8("gone"), Value.json("soon"));
            Programs.eventually(() -> assertThat(Programs.json(there.address("c1") + "/health")
                            .path("clusterLevel")
                            .asInt(0))
                    .isPositive());
            Process running = programs.start("mirror", Map.of(), Programs.words(mirror + " --metrics " + metrics));
            Programs.eventually(() -> assertThat(Programs.get("http://" + metrics + "/metrics"))
                    .contains("lag_seconds 0.0\n", "copied_total"));
            assertThat(b.count(Bytes.EMPTY)).isEqualTo(new CountResult.Counted(7));
            b.write(new Command.Put(
                    Bytes.utf8("lease"), Value.json("b"), Condition.ALWAYS, new Lifetime.For(3_600_000)));
            Programs.eventually(() -> assertThat(a.get(Bytes.utf8("lease"))).isInstanceOf(ReadResult.Found.class));

            running.destroyForcibly().onExit().join();
            a.put(Bytes.utf8("both"), Value.json("earlier"));
            b.delete(Bytes.utf8("gone"));
            there.advance(Duration.ofSeconds(1));
            b.put(Bytes.utf8("both"), Value.json("later"));
            var wanted = Programs.content(b);

            assertThat(programs.run(Programs.words(mirror + " --once"))).contains("up to date");
            assertThat(Programs.content(a)).hasSize(8).isEqualTo(wanted).isEqualTo(Programs.content(b));

            assertOnlyTheChosenDatabaseIsCopied(a, b, programs, mirror);
            assertLargeStringsAreCopiedBothWays(a, b, programs, mirror);
            assertCollectionsAreCopiedOnlyOneWay(a, b, programs, mirror);

            here.kill("w1");
            Process waiting = programs.start("once", Map.of(), Programs.words(mirror + " --once"));
            Programs.eventually(() -> assertThat(programs.printed("once")).contains("behind"));
            waiting.destroy();
            assertThat(waiting.onExit().join().exitValue()).isNotZero();
            assertThat(programs.printed("once")).contains("Interrupted");
        }
    }

    private static void assertOnlyTheChosenDatabaseIsCopied(
            QuorateClient a, QuorateClient b, Programs programs, String bothWays) throws IOException {
        b.database(1).put("jobs:1", "v");
        b.database(1).put("other", "v");
        a.database(2).put("jobs:1", "v");
        a.put("{tag}", "v");

        programs.run(Programs.words(bothWays + " --once --db 1 --prefix jobs: --state db1"));
        programs.run(Programs.words(bothWays + " --once --prefix { --state sharded"));

        assertThat(Programs.content(a.database(1))).containsOnlyKeys(Bytes.utf8("jobs:1"));
        assertThat(Programs.content(b.database(2))).isEmpty();
        assertThat(b.get("{tag}")).isInstanceOf(ReadResult.Found.class);
    }

    private static void assertLargeStringsAreCopiedBothWays(
            QuorateClient a, QuorateClient b, Programs programs, String bothWays) throws IOException {
        Bytes key = Bytes.utf8("large");
        String once = bothWays + " --once --prefix large --state large";
        for (QuorateClient source : List.of(a, b)) {
            Value value = Value.json((source.equals(a) ? "a" : "b").repeat(1_100_000));
            Revision written = source.put(key, value).orThrow().revision();
            assertThat(programs.run(Programs.words(once))).contains("up to date");
            assertThat((source.equals(a) ? b : a)
                            .get(key)
                            .orThrow()
                            .orElseThrow()
                            .value())
                    .isEqualTo(value);
            assertThat(source.get(key).orThrow().orElseThrow().revision()).isEqualTo(written);
        }
    }

    private static void assertCollectionsAreCopiedOnlyOneWay(
            QuorateClient a, QuorateClient b, Programs programs, String bothWays) throws IOException {
        Bytes key = Bytes.utf8("queue");
        String oneWay = bothWays.replace("--both-ways", "--prefix queue --state one-way");
        Process running = programs.start("one-way", Map.of(), Programs.words(oneWay));
        // The first two are copied with a batch of keys, and the others alone.
        for (int length : List.of(3, 4, 600, 601)) {
            List<Element> list = Collections.nCopies(length, Element.of(Element.Kind.VALUE, Bytes.utf8("v" + length)));
            a.putCollection(key, list, Condition.ALWAYS, Lifetime.FOREVER);
            Programs.eventually(() -> assertThat(b.elements(key, Optional.empty(), 1_000))
                    .isInstanceOfSatisfying(
                            ElementsResult.Page.class,
                            page -> assertThat(page.elements()).isEqualTo(list)));
        }
        Process refusing = programs.start("refusing", Map.of(), Programs.words(bothWays + " --once"));
        assertThat(refusing.onExit().join().exitValue()).isEqualTo(2);
        assertThat(programs.printed("refusing")).contains("two-way mirror cannot", "The key is 'queue' in database 0");

        a.delete(key);
        Programs.eventually(() -> assertThat(b.count(key)).isEqualTo(new CountResult.Counted(0)));
        running.destroyForcibly().onExit().join();
    }

    private static QuorateClient client(TestCluster cluster) {
        return QuorateClient.builder().address(cluster.address("c1")).build();
    }
}
