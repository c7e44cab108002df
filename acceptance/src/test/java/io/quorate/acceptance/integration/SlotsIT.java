package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.MixedReleaseCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import redis.clients.jedis.Jedis;

/** A cluster with the partitioner CRC16, together with backups and with earlier releases. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
class SlotsIT {
    @AutoClose
    private final Programs programs = new Programs();

    @AutoClose
    private final ClusterUnderTest cluster = ClusterUnderTest.inOneProcess(
            "slots", "--partitions=8", "--partitioner=crc16", "--redis-database=16", "--advertise-redis=localhost");

    private final String controller = " --controller " + cluster.address("c1");

    private static Path released() throws Exception {
        return MixedReleaseCluster.released(MixedReleaseCluster.RELEASE_0_3);
    }

    private String fails(String command) throws IOException {
        String name = UUID.randomUUID().toString();
        Process process = programs.start(name, Map.of(), Programs.words(command));
        assertThat(process.onExit()).succeedsWithin(Programs.TIMEOUT);
        assertThat(process.exitValue()).as(programs.printed(name)).isNotZero();
        return programs.printed(name);
    }

    @Test
    void everyWorkerAndTheCommandLineShowTheSlotsAndTheAddresses() throws IOException {
        String advertised = "localhost:" + cluster.redisPort("w2");
        for (String worker : cluster.workers()) {
            Programs.eventually(() -> assertThat(cluster.get(worker, "/map").body())
                    .contains("\"partitioner\":\"crc16\"", advertised, "\"database\":16"));
        }
        assertThat(programs.run(Programs.words("quorate status" + controller))).contains("8 partitions of CRC16 slots");
        assertThat(programs.run(Programs.words("quorate status -o json" + controller)))
                .contains(advertised);
        assertThat(programs.run(Programs.words("quorate map foo" + controller)))
                .contains("partition  5", "slot       12182");
    }

    @Test
    void theCurrentAndAReleasedJavaClientGetRightResults() throws Exception {
        ClientOperations.main(new String[] {cluster.address("c1"), "current/"});

        String classPath = Stream.of(ClientOperations.class, Assertions.class)
                .map(type ->
                        type.getProtectionDomain().getCodeSource().getLocation().getPath())
                .collect(Collectors.joining(":", MixedReleaseCluster.released() + "/lib/*:", ""));
        programs.run(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                ClientOperations.class.getName(),
                cluster.address("c1"),
                "released/"));
    }

    @Test
    void aReleasedWorkerCannotJoin() throws Exception {
        assertThat(fails(released() + "/bin/quorate worker --port " + (cluster.port() + 9) + controller))
                .contains("does not support the cluster's feature level");
    }

    @Test
    void aFullRestoreNeedsTheSamePartitioner() throws Exception {
        try (Jedis redis = new Jedis("127.0.0.1", cluster.redisPort("w1"), 30_000)) {
            redis.select(3);
            redis.rpush(
                    "list",
                    IntStream.range(0, 2_000)
                            .mapToObj(number -> "element-" + number)
                            .toArray(String[]::new));
        }
        cluster.putEventually("w1", "foo", "backed-up");
        programs.run(Programs.words("quorate backup start backups" + controller));
        programs.run(Programs.words("quorate backup stop" + controller));

        programs.run(Programs.words("quorate backup verify backups --drill"));
        assertThat(programs.run(Programs.words("quorate history foo --from backups" + controller)))
                .contains("backed-up");
        assertThat(fails(released() + "/bin/quorate backup list backups")).contains("format version 3");
        try (ClusterUnderTest other = ClusterUnderTest.inOneProcess(
                "slots-other", "--workers=1", "--replicas=1", "--write-quorum=1", "--partitions=8")) {
            String restore = "quorate restore backups --controller " + other.address("c1");
            assertThat(fails(restore)).contains("Create the new cluster with PARTITIONER=crc16");
            programs.run(Programs.words(restore + " --prefix foo"));
            assertThat(other.read("w1", "foo").body()).contains("backed-up");
        }
    }
}
