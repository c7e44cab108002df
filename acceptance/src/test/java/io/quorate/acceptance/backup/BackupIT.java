package io.quorate.acceptance.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.api.Bytes;
import io.quorate.api.Condition;
import io.quorate.api.Element;
import io.quorate.api.Lifetime;
import io.quorate.api.Revision;
import io.quorate.cli.Main;
import io.quorate.client.ElementsResult;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.QuorateClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

/** Ordered tests of one encrypted S3 backup: startup, target outages, and restores. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String TARGET = "s3://" + Bucket.NAME + "/shop";
    private static final String WATCH = "/watch?prefix=&duration=100ms";
    private static final List<Element> JOBS = IntStream.range(0, 2_000)
            .mapToObj(number -> Element.of(Element.Kind.VALUE, Bytes.utf8("job " + number)))
            .toList();

    private final Path directory = Quorate.freshDirectory("backup");
    private final String keyFlag = "--backup-key-file=" + directory.resolve("key");
    private final String s3Flag = "--backup-s3-file=" + directory.resolve("s3");
    private final Bucket bucket = new Bucket();
    private ClusterUnderTest old;

    @BeforeAll
    void start() throws Exception {
        bucket.server.start();
        Files.writeString(directory.resolve("key"), "0123456789abcdef".repeat(4));
        Files.writeString(directory.resolve("s3"), bucket.profile("wrong-secret"));
        old = ClusterUnderTest.up(
                "backed-up",
                "--workers=3",
                "--partitions=4",
                "--backup-spool=1MiB",
                "--request-timeout=9",
                keyFlag,
                s3Flag);
    }

    @AfterAll
    void stop() throws Exception {
        old.close();
        bucket.server.stop();
    }

    @Test
    @Order(1)
    void a_backup_requires_valid_credentials_and_its_encryption_key() throws IOException {
        put(old, "doc/a", "first");
        assertThat(refused("backup", "start", TARGET, at(old)))
                .contains("rejected the credentials", "SignatureDoesNotMatch")
                .doesNotContain("wrong-secret");

        Files.writeString(directory.resolve("s3"), bucket.profile(Bucket.SECRET));
        assertThat(done("backup", "status", at(old))).contains("backup: none");
        assertThat(refused("backup", "status", "--check", at(old))).contains("no backup is running");

        assertThat(done("backup", "start", TARGET, at(old))).contains("restorable up to");
        done("backup", "status", "--check", at(old));
        assertThat(refused("restore", TARGET, "--prefix=absent/", at(old), keyFlag, s3Flag))
                .contains("Nothing was restored", "--at");
        assertThat(refused("restore", TARGET, "--prefix=doc/", at(old), keyFlag, s3Flag))
                .contains("Nothing was restored", "--overwrite");
        assertThat(refused("backup", "list", TARGET, s3Flag)).contains("encrypted");
        assertThat(refused("backup", "prune", TARGET, "--keep=7", keyFlag, s3Flag))
                .contains("needs a unit");
    }

    @Test
    @Order(2)
    void a_short_target_outage_leaves_no_gap_and_a_prefix_is_restored_to_a_time_within_it() throws Exception {
        bucket.server.stop();
        put(old, "doc/a", "second");
        put(old, "doc/b", "deleted by mistake");
        awaitGrowingLag();
        String meanwhile = "--at=" + Instant.now().toString().replace('T', ' ').replace("Z", " UTC");
        put(old, "doc/a", "third");
        assertThat(old.sendKeyRequest("w1", "DELETE", "doc/b", Map.of(), "").statusCode())
                .isEqualTo(204);
        awaitProblem("is unreachable");
        bucket.server.start();
        awaitBackedUp();
        await("the lag falls").atMost(LIMIT).until(() -> lagSeconds() < 3);

        assertThat(done("backup", "list", TARGET, keyFlag, s3Flag)).doesNotContain("gap");
        assertThat(done("history", "doc/a", at(old), keyFlag, s3Flag))
                .hasLineCount(3)
                .containsSubsequence("first", "second", "third");
        done("restore", TARGET, meanwhile, "--prefix=doc/", at(old), keyFlag, s3Flag);
        assertThat(old.read("w1", "doc/a").text("value")).isEqualTo("third");
        assertThat(old.read("w1", "doc/b").text("value")).isEqualTo("deleted by mistake");
        done("restore", TARGET, meanwhile, "--prefix=doc/", "--overwrite", at(old), keyFlag, s3Flag);
        assertThat(old.read("w1", "doc/a").text("value")).isEqualTo("second");
    }

    @Test
    @Order(3)
    void a_spool_overflow_leaves_a_gap_that_a_full_backup_ends() throws Exception {
        bucket.server.stop();
        for (int i = 0; i < 8; i++) {
            byte[] noise = new byte[300_000];
            new Random(i).nextBytes(noise);
            put(old, "%7Bbig%7D" + i, Base64.getEncoder().encodeToString(noise));
        }
        awaitGrowingLag();
        String lost = "--at=" + Instant.now();
        put(old, "%7Bbig%7Dlast", "after the lost moment");
        bucket.server.start();
        awaitBackedUp();

        assertThat(done("backup", "list", TARGET, keyFlag, s3Flag)).contains("gap of");
        assertThat(refused("restore", TARGET, lost, "--prefix=", at(old), keyFlag, s3Flag))
                .contains("in a gap");
    }

    @Test
    @Order(4)
    void a_collection_has_a_history_and_is_restored_by_prefix_but_not_onto_the_json_store() {
        try (QuorateClient client = client(old)) {
            client.putCollection(Bytes.utf8("jobs"), JOBS, Condition.ALWAYS, Lifetime.FOREVER);
            String moment = "--at=" + awaitBackedUp();
            client.putCollection(Bytes.utf8("jobs"), JOBS.subList(0, 1), Condition.ALWAYS, Lifetime.FOREVER);

            done("restore", TARGET, moment, "--prefix=jobs", "--prefix-with=old/", at(old), keyFlag, s3Flag);
        }
        assertThat(elements(old, "old/jobs")).isEqualTo(JOBS);
        awaitBackedUp();
        assertThat(done("history", "jobs", at(old), keyFlag, s3Flag))
                .containsSubsequence("\"length\":2000}", "\"length\":1}");

        try (ClusterUnderTest json = ClusterUnderTest.inOneProcess(
                "restored-json", "--workers=3", "--partitions=4", "--storage=json", keyFlag, s3Flag)) {
            assertThat(refused("restore", TARGET, at(json), keyFlag, s3Flag)).contains("STORAGE=rocksdb");
            assertThat(keys(json)).isEmpty();
        }
    }

    @Test
    @Order(5)
    void another_worker_finishes_the_full_backup_when_the_leader_is_killed() {
        String primary = old.get("c1", "/map?key=%7Bbig%7D").text("primary");
        String copier = old.workers().stream()
                .filter(id -> old.address(id).equals(primary))
                .findFirst()
                .orElseThrow();
        List<String> before = bucket.filesLargerThan(500_000);
        startWithoutWaiting(TARGET);
        await("the first part").atMost(LIMIT).until(() -> !before.containsAll(bucket.filesLargerThan(500_000)));
        old.kill(copier);
        assertThat(standing().at("/backup/copiesDue").asInt()).isPositive();

        await("all copies")
                .atMost(LIMIT)
                .until(() -> standing().at("/backup/copiesDue").asInt() == 0);
        old.start(copier);
        assertThat(done("backup", "verify", "--drill", TARGET, keyFlag, s3Flag))
                .contains("serves the backup's 13 keys", "All files are intact");
        old.awaitHealthy(LIMIT);
    }

    @Test
    @Order(6)
    void a_non_empty_cluster_rejects_a_restore_and_keeps_its_keys() throws IOException {
        String earlier = "--at=" + standing().at("/backup/newest").asString();
        put(old, "doc/c", "newer than that moment");
        List<ListedKey> before = keys(old);

        assertThat(refused("restore", TARGET, earlier, at(old), keyFlag, s3Flag))
                .contains("this cluster is in use");
        assertThat(keys(old)).isEqualTo(before);
    }

    @Test
    @Order(7)
    void a_restore_into_a_new_cluster_includes_only_keys_revisions_ttls_and_users() throws IOException {
        try (ClusterUnderTest fresh = ClusterUnderTest.inOneProcess(
                "restored", "--workers=3", "--partitions=4", "--request-timeout=9", keyFlag, s3Flag)) {
            assertThat(refused("backup", "start", TARGET, at(fresh))).contains("the backup of another cluster");
            done("role", "set", "reader", "read:doc/", at(old));
            done("user", "set", "ann", "--role=reader", "--password-file=" + directory.resolve("key"), at(old));
            done("token", "create", "ann", at(old));
            put(old, "lasting?ttl=1h", "has its expiry");
            List<ListedKey> expected = keys(old);
            String session = old.post("w1", "/sessions?key=doc/a", "").text("session") + "; sequence=1; lowest=1";
            String position = after("id: ", old.get("w1", WATCH).body());
            put(old, "brief?ttl=6s", "outlives the moment, but not for long");
            String moment = "--at=" + awaitBackedUp();
            Revision later = put(old, "doc/a", "after the moment");

            done("restore", TARGET, moment, "--users", at(fresh), keyFlag, s3Flag);

            assertThat(write(fresh, Map.of("Quorate-Session", session))).contains("session-ended");
            assertThat(fresh.get("w1", WATCH + "&from=" + position).body()).contains("position-gone");
            assertThat(done("user", "list", at(fresh))).contains("ann", "reader");
            assertThat(done("token", "list", at(fresh))).doesNotContain("ann");
            await("it expires")
                    .atMost(LIMIT)
                    .until(() -> old.read("w1", "brief").status() == 404);
            assertThat(keys(fresh)).isEqualTo(expected);

            fresh.losePower();
            fresh.startAgain();
            assertThat(keys(fresh)).isEqualTo(expected);
            assertThat(elements(fresh, "old/jobs")).isEqualTo(JOBS);
            assertThat(put(fresh, "doc/a", "new").term()).isGreaterThan(later.term() + Integer.MAX_VALUE);
            assertThat(write(fresh, Map.of("If-Match", "\"" + later + "\""))).contains("condition-failed");
        }
    }

    /** The target path goes through the working directory, which is different for one worker. */
    @Test
    @Order(8)
    void a_worker_that_sees_a_different_target_directory_is_reported_and_writes_nothing() throws IOException {
        Path relative = Path.of("").toAbsolutePath().relativize(directory.resolve("mounted"));
        Path unmounted = Files.createDirectories(directory.resolve(relative));
        startWithoutWaiting("/proc/self/cwd/" + relative);
        ProcessBuilder worker = new ProcessBuilder(
                        System.getProperty("quorate.dist") + "/bin/quorate",
                        "worker",
                        "--id=stray",
                        "--port=" + PortBlock.free(),
                        "--redis-port=off",
                        at(old),
                        keyFlag)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("stray.txt").toFile());
        worker.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process stray = worker.start();
        try {
            awaitProblem("worker stray: /proc/self/cwd/" + relative + " differs from what the controller sees");
            assertThat(unmounted).isEmptyDirectory();
            assertThat(old.directory().resolve("w1/log.txt"))
                    .content()
                    .doesNotContain("differs from what the controller sees");
        } finally {
            stray.destroyForcibly();
        }
    }

    private void startWithoutWaiting(String target) {
        String slowly = "{\"target\":\"" + target + "\",\"bytesPerSecond\":1500000}";
        assertThat(old.post("c1", "/admin/backup", slowly).status()).isEqualTo(200);
    }

    private JsonNode standing() {
        return old.get("c1", "/admin/backup").json();
    }

    /**
     * Returns the time of a restore point that started after this call. The lag is measured from the start of the
     * newest one.
     */
    private String awaitBackedUp() {
        long called = System.currentTimeMillis();
        await("the backup catches up")
                .atMost(LIMIT)
                .until(() -> System.currentTimeMillis() - called > lagSeconds() * 1_000);
        return standing().at("/backup/newest").asString();
    }

    private void awaitProblem(String text) {
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(standing().path("problems").toString()).contains(text));
    }

    /**
     * Restore points are still taken once per second during the wait. It goes in steps, because the lag of an idle
     * cluster can jump once, to the age of the last point that was written.
     */
    private void awaitGrowingLag() {
        for (int step = 0; step < 4; step++) {
            double before = lagSeconds();
            await("the lag grows").atMost(LIMIT).until(() -> lagSeconds() > before + 1);
        }
    }

    private double lagSeconds() {
        return Double.parseDouble(
                after("quorate_backup_lag_seconds", old.get("c1", "/metrics").body()));
    }

    /** Returns the last word of the first line with this prefix. */
    private static String after(String beginning, String text) {
        String line = text.lines()
                .filter(each -> each.startsWith(beginning))
                .findFirst()
                .orElseThrow();
        return line.substring(line.lastIndexOf(' ') + 1);
    }

    private static Revision put(ClusterUnderTest cluster, String keyAndQuery, String value) throws IOException {
        HttpResponse<String> response = cluster.sendKeyRequest(
                "w1", "PUT", keyAndQuery, Map.of("Content-Type", "application/json"), "{\"value\":\"" + value + "\"}");
        assertThat(response.statusCode()).as(response.body()).isIn(200, 201);
        return response.headers()
                .firstValue("Quorate-Revision")
                .flatMap(Revision::parse)
                .orElseThrow();
    }

    private static String write(ClusterUnderTest cluster, Map<String, String> headers) throws IOException {
        return cluster.sendKeyRequest("w1", "PUT", "doc/a", headers, "must not be written")
                .body();
    }

    private static List<ListedKey> keys(ClusterUnderTest cluster) {
        List<ListedKey> keys = new ArrayList<>();
        try (QuorateClient client = client(cluster)) {
            client.list(ListOptions.of(Bytes.EMPTY).withValues()).forEach(keys::add);
        }
        return keys;
    }

    private static List<Element> elements(ClusterUnderTest cluster, String key) {
        try (QuorateClient client = client(cluster)) {
            return ((ElementsResult.Page) client.elements(Bytes.utf8(key), Optional.empty(), 10_000)).elements();
        }
    }

    private static QuorateClient client(ClusterUnderTest cluster) {
        return QuorateClient.builder()
                .address(cluster.address("c1"))
                .deadline(LIMIT)
                .attemptTimeout(LIMIT)
                .build();
    }

    private static String at(ClusterUnderTest cluster) {
        return "--controller=" + cluster.address("c1");
    }

    private static String done(String... words) {
        Quorate.Ended ended = run(words);
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return ended.output();
    }

    /** Runs a command that must fail and returns its last line. */
    private static String refused(String... words) {
        Quorate.Ended ended = run(words);
        assertThat(ended.exitCode()).as(ended.output()).isPositive();
        return ended.lines().getLast();
    }

    private static Quorate.Ended run(String... words) {
        StringWriter printed = new StringWriter();
        int code = Main.commandLine()
                .setOut(new PrintWriter(printed))
                .setErr(new PrintWriter(printed))
                .execute(words);
        return new Quorate.Ended(code, printed.toString());
    }
}
