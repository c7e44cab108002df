package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Value;
import io.quorate.client.BatchItem;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReadOptions;
import io.quorate.client.ReadResult;
import io.quorate.client.WriteResult;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A stretched cluster and two mirrored clusters across a simulated WAN link. Measurements are logged. */
@Tag("long")
class TwoRegionsIT {
    private static final Logger LOG = LoggerFactory.getLogger(TwoRegionsIT.class);
    private static final Duration CUT =
            Duration.ofSeconds(Long.parseLong(System.getenv().getOrDefault("CUT_SECONDS", "120")));
    private static final List<Bytes> KEYS =
            IntStream.range(0, 60).mapToObj(i -> Bytes.utf8("k" + i)).toList();

    @Test
    void aStretchedClusterLeadsInItsLeaderRegionReadsLocallyAndFailsAsStatusPredicts() throws IOException {
        try (WanLink ocean = new WanLink();
                QuorateClient eu = at(ocean.address("eu", 8001));
                QuorateClient us = at(ocean.address("us", 8001))) {
            String controller = ocean.address("eu", 8000);
            ocean.start("c1", "eu", "quorate controller --leader-region eu --workers 4 --partitions 8");
            Map<String, Process> workers = new TreeMap<>();
            for (String id : List.of("eu1", "eu2", "us1", "us2")) {
                workers.put(
                        id,
                        ocean.start(
                                id,
                                id.substring(0, 2),
                                "quorate worker --id %s --zone %s/%1$s --port 800%s --controller %s"
                                        .formatted(id, id.substring(0, 2), id.substring(2), controller)));
            }
            Programs.awaitHealthy(controller);
            Programs.eventually(
                    () -> assertThat(readers(us, ReadOptions.linearizable())).containsOnly("eu1", "eu2"));
            measure("write in eu", key -> write(eu, key));
            measure("write in us", key -> write(us, key));
            ReadOptions bounded = ReadOptions.bounded(Duration.ofSeconds(30));
            measure("linearizable read in us", us::get);
            measure("bounded read in us", key -> us.get(key, bounded));
            measure("local read in us", key -> us.get(key, ReadOptions.local()));
            assertThat(readers(us, bounded)).containsOnly("us1", "us2");
            assertThat(readers(us, ReadOptions.local())).containsOnly("us1", "us2");
            try (QuorateClient routed =
                    QuorateClient.builder().address(controller).region("us").build()) {
                assertThat(readers(routed, ReadOptions.local())).containsOnly("us1", "us2");
            }
            assertThat(ocean.programs.run(Programs.words("quorate status --controller " + controller)))
                    .contains(
                            "if region us is lost: all partitions stay available",
                            "if region eu is lost: 8 of 8 partitions wait until it returns");

            ocean.cut = true;
            throughout(() -> KEYS.forEach(key -> write(eu, key)));
            assertThat(readers(us, ReadOptions.local())).containsOnly("us1", "us2");
            assertThat(us.get(KEYS.getFirst(), ReadOptions.bounded(Duration.ofSeconds(1))))
                    .isInstanceOf(ReadResult.NotServed.class);
            ocean.cut = false;
            Programs.awaitHealthy(controller);
            Programs.eventually(() -> KEYS.forEach(key -> write(us, key)));

            Stream.of("eu1", "eu2")
                    .forEach(id -> Objects.requireNonNull(workers.get(id)).destroyForcibly());
            Programs.eventually(() -> assertThat(
                            Programs.json(controller + "/admin/salvage").path("losses"))
                    .hasSize(8));
            assertThat(KEYS.stream().map(key -> us.async().add(key, 1)).toList())
                    .noneMatch(result -> result.join() instanceof WriteResult.Applied);
        }
    }

    private static QuorateClient at(String worker) {
        return QuorateClient.builder().address(worker).onlyTheseWorkers().build();
    }

    private static void write(QuorateClient client, Bytes key) {
        assertThat(client.add(key, 1)).isInstanceOf(WriteResult.Applied.class);
    }

    private static List<String> readers(QuorateClient client, ReadOptions options) {
        return KEYS.stream()
                .map(key -> switch (client.get(key, options)) {
                    case ReadResult.Found found -> found.served().worker();
                    case ReadResult.Missing missing -> missing.served().worker();
                    case ReadResult.NotServed not -> not.toString();
                })
                .toList();
    }

    private static void measure(String what, Consumer<Bytes> call) {
        long[] micros = KEYS.stream()
                .mapToLong(key -> {
                    long begun = System.nanoTime();
                    call.accept(key);
                    return (System.nanoTime() - begun) / 1_000;
                })
                .sorted()
                .toArray();
        LOG.warn(
                "{}: median {} ms, 90th percentile {} ms",
                what,
                micros[micros.length / 2] / 1e3,
                micros[micros.length * 9 / 10] / 1e3);
    }

    /** Repeats the step every two seconds during the network partition, and fails on its first failure. */
    private static void throughout(Runnable step) {
        await().during(CUT)
                .atMost(CUT.plus(Programs.TIMEOUT))
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> {
                    step.run();
                    return true;
                });
    }

    @Test
    void twoMirroredClustersConvergeAfterANetworkPartition() throws IOException {
        try (WanLink ocean = new WanLink();
                QuorateClient eu = cluster(ocean, "eu");
                QuorateClient us = cluster(ocean, "us")) {
            String metrics = ocean.address("eu", 8090) + "/metrics";
            ocean.start(
                    "mirror",
                    "eu",
                    "quorate mirror --both-ways --metrics 0.0.0.0:8090 --controller " + ocean.address("eu", 8000)
                            + " --to " + ocean.address("us", 8000));
            Map<Bytes, List<?>> wanted = new HashMap<>();
            Random random = new Random(1);
            Runnable changes = () -> {
                change(eu, "eu", random, wanted);
                change(us, "us", random, wanted);
            };
            IntStream.range(0, 200).forEach(_ -> changes.run());
            Runnable awaitEqual = () -> Programs.eventually(() -> {
                assertThat(Programs.get(metrics)).contains("lag_seconds 0.0\n");
                assertThat(List.of(
                                Programs.content(eu).equals(wanted),
                                Programs.content(us).equals(wanted)))
                        .containsOnly(true);
            });
            awaitEqual.run();

            changes.run();
            ocean.cut = true;
            throughout(changes);
            assertThat(Programs.content(eu)).isNotEqualTo(Programs.content(us));
            LOG.warn("At the end of the cut: {}", Programs.get(metrics));
            ocean.cut = false;
            long begun = System.nanoTime();
            awaitEqual.run();
            LOG.warn(
                    "{} keys equal {} after a cut of {}",
                    wanted.size(),
                    Duration.ofNanos(System.nanoTime() - begun),
                    CUT);
        }
    }

    private static QuorateClient cluster(WanLink ocean, String region) throws IOException {
        ocean.start(region, region, "quorate up --workers 3 --partitions 4 --data " + region);
        Programs.awaitHealthy(ocean.address(region, 8000));
        return QuorateClient.builder()
                .address(ocean.address(region, 8000))
                .deadline(Duration.ofMinutes(1))
                .build();
    }

    /** Writes keys that both regions write, then writes and deletes some of the region's own. */
    private static void change(QuorateClient client, String region, Random random, Map<Bytes, List<?>> wanted) {
        for (String owner : List.of("both", region, region)) {
            List<BatchItem> items = random.ints(0, 10_000)
                    .distinct()
                    .limit(20)
                    .<BatchItem>mapToObj(number -> {
                        Bytes key = Bytes.utf8(owner + "/" + number);
                        if (owner.equals(region) && random.nextInt(3) == 0) {
                            wanted.remove(key);
                            return new BatchItem.Write(new Command.Delete(key));
                        }
                        Value value =
                                Value.json(Long.toHexString(random.nextLong()).repeat(10));
                        wanted.put(key, List.of(value, OptionalLong.empty()));
                        return new BatchItem.Write(new Command.Put(key, value));
                    })
                    .toList();
            assertThat(client.batch(items)).allMatch(WriteResult.Applied.class::isInstance);
        }
    }
}
