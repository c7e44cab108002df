package io.quorate.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.quorate.acceptance.browser.PageBrowser.button;
import static io.quorate.acceptance.browser.PageBrowser.card;
import static io.quorate.acceptance.browser.PageBrowser.field;
import static io.quorate.acceptance.browser.PageBrowser.link;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.redis.ExternalPrograms;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.params.SetParams;
import tools.jackson.databind.JsonNode;

/** The daily tasks of a developer and an operator, done in the web console on a real cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("extended")
class ConsoleTasksIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int KEYS = 100_000;
    private static final int KEYS_PER_COMMAND = 2_000;

    /** Less than it takes to detect a silent worker. */
    private static final int FAILOVER_MICROS = 400_000;

    private ClusterUnderTest cluster;
    private PageBrowser browser;

    @BeforeAll
    void open() {
        cluster = ClusterUnderTest.up("console-tasks", "--partitions", "8", "--workers", "3");
        browser = new PageBrowser();
    }

    @AfterAll
    void close() {
        browser.close();
        cluster.close();
    }

    private Jedis redis(int worker) {
        return new Jedis("127.0.0.1", cluster.port() - 1_000 + worker, TIMEOUT_MILLIS);
    }

    @Test
    void aKeyIsFoundAmong100000AndEditedWhileSomebodyElseDoes() {
        try (Jedis other = redis(1);
                Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            for (int first = 0; first < KEYS; first += KEYS_PER_COMMAND) {
                other.mset(IntStream.range(first, first + KEYS_PER_COMMAND)
                        .boxed()
                        .flatMap(number -> Stream.of("user:" + number + ":name", "old"))
                        .toArray(String[]::new));
            }
            other.expire("user:73519:name", 3_600);
            page.reload();
            Locator keys = card(page, "Keys");
            link(keys, "user:").click();
            assertThat(keys).containsText("Rows 1 to 50");
            field(keys, "Prefix").fill("user:7351");
            link(keys, "73519:").press("Enter");
            assertThat(link(keys, "name")).isFocused();
            page.keyboard().press("Enter");

            Locator key = card(page, "Key");
            button(key, "Edit").click();
            field(key, "Value").fill("mine");
            other.set("user:73519:name", "theirs", SetParams.setParams().keepTtl());
            button(key, "Save").click();
            assertThat(key.getByLabel("Their version")).hasText("theirs");
            assertThat(key.getByLabel("Your version")).hasText("mine");
            assertThat(other.get("user:73519:name")).isEqualTo("theirs");

            button(key, "Overwrite theirs").click();
            assertThat(key).containsText("Saved.");
            assertThat(other.get("user:73519:name")).isEqualTo("mine");
            assertThat(other.ttl("user:73519:name")).isBetween(3_000L, 3_700L);
        }
    }

    @Test
    void aJsonDocumentIsCreatedAndListed() throws IOException {
        try (RedisConnection redis = new RedisConnection(cluster.redisPort("w1"));
                Page page = browser.open(cluster, ColorScheme.LIGHT, "data?prefix=order:&key=order:1")) {
            Locator key = card(page, "Key");
            button(key, "Create").click();
            key.getByLabel("JSON document").check();
            field(key, "Value").fill("{\"total\": 5");
            button(key, "Save").click();
            assertThat(key).containsText("EOF while parsing an object");
            field(key, "Value").fill("{\"total\": 5}");
            button(key, "Save").click();
            assertThat(card(page, "Keys")).containsText("document");
            assertThat(redis.call("JSON.NUMINCRBY", "order:1", "total", "1")).isEqualTo("6");
            assertThat(key.locator("pre")).containsText("\"total\": 6");
        }
    }

    @Test
    void aBullMqQueueIsInspected() throws IOException, InterruptedException {
        ExternalPrograms.run("bullmq-add.cjs", List.of("redis://127.0.0.1:" + (cluster.port() - 999) + "/2"));
        try (Page page = browser.open(cluster, ColorScheme.DARK, "data")) {
            Locator keys = card(page, "Keys");
            PageBrowser.database(page).selectOption("2");
            link(keys, "bull:").click();
            link(keys, "mail:").click();
            assertThat(keys).containsText("waitlist3 elements");

            Locator key = card(page, "Key");
            link(keys, "wait").click();
            assertThat(key.locator("td:first-child")).hasText(new String[] {"3", "2", "1"});
            link(keys, "events").click();
            assertThat(key).containsText("event:waiting");
            link(keys, "2").click();
            key.getByText("bob@example.com").click();
            assertThat(key.locator("pre")).containsText("\"signature\": \"the end\"");
        }
    }

    @Test
    void theHotKeyOfASkewedLoadIsFound() {
        try (Jedis client = redis(2);
                Page page = browser.open(cluster, ColorScheme.LIGHT, "activity")) {
            Locator hottest =
                    card(page, "Hottest keys").getByRole(AriaRole.ROWHEADER).first();
            await().atMost(TIMEOUT).pollInSameThread().until(() -> {
                try (Pipeline pipeline = client.pipelined()) {
                    IntStream.range(0, 1_000).forEach(i -> pipeline.get(i % 5 == 0 ? "cart:<b>7" : "cart:" + i));
                }
                return hottest.allTextContents().equals(List.of("cart:<b>7 in database 0"));
            });
            String top = Quorate.run(Map.of(), List.of("top", "--controller", cluster.address("c1")))
                    .output();
            assertThat(top).contains("REQUESTS/S");

            link(hottest, "cart:<b>7").click();
            assertThat(card(page, "Key")).containsText("This key does not exist in database 0.");
        }
    }

    /** Runs first, so that the loads of the other tests are not among the slowest requests. */
    @Test
    @Order(1)
    void aKilledWorkerShowsInTheLatencyChartAndInTheSlowestRequests() {
        cluster.awaitHealthy(TIMEOUT);
        cluster.awaitPreferredLeaders();
        String key = IntStream.range(0, 1_000)
                .mapToObj(number -> "led:" + number)
                .filter(each ->
                        cluster.get("c1", "/map?key=" + each).text("primaryId").equals("w3"))
                .findFirst()
                .orElseThrow();
        try (Jedis client = redis(1);
                Page page = browser.open(cluster, ColorScheme.DARK)) {
            Locator chart = page.getByRole(AriaRole.FIGURE, new Page.GetByRoleOptions().setName("Latency"));
            await().atMost(TIMEOUT).until(() -> points().findAny().isPresent());
            long killedMillis = System.currentTimeMillis();
            // A paused worker keeps its connections open, like a machine that has lost power.
            cluster.pause("w3");
            client.set(key, "during the failover");
            cluster.kill("w3");

            assertThat(chart).containsText("w3 failed");
            assertThat(page.getByLabel("Health")).containsText("Not responding: w3");
            await().atMost(TIMEOUT)
                    .until(() -> points().anyMatch(
                                    point -> point.path("atMillis").asLong() > killedMillis
                                            && point.path("maxMicros").asLong() > FAILOVER_MICROS));
            assertThat(chart.getByRole(AriaRole.GROUP))
                    .hasAccessibleName(Pattern.compile("at most (\\d{3} ms|[\\d.]+ s)"));

            PageBrowser.go(page, "Activity");
            assertThat(page.locator("main")).containsText("There is no report from w3");
            assertThat(card(page, "Slowest requests").locator("tr", new Locator.LocatorOptions().setHasText(key)))
                    .containsText(Pattern.compile("waiting for a leader|attempts that were repeated"));
        } finally {
            cluster.start("w3");
            cluster.awaitHealthy(TIMEOUT);
        }
    }

    private Stream<JsonNode> points() {
        return ClusterUnderTest.stream(
                cluster.get("c1", "/ui/api/overview").json().path("points"));
    }

    @Test
    void aStalledBackupIsNoticed() throws IOException {
        Path target = Quorate.freshDirectory("console-backup").resolve("target");
        assertThat(cluster.post("c1", "/admin/backup", "{\"target\":\"" + target + "\"}")
                        .status())
                .isEqualTo(200);
        try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            assertThat(page.locator(".figures")).containsText(Pattern.compile("restore point\\d+ s ago"));
            PageBrowser.go(page, "Backups");
            assertThat(card(page, "Restore points")).containsText("restorable");

            await().atMost(TIMEOUT)
                    .ignoreException(FileAlreadyExistsException.class)
                    .until(() -> replaceWithFile(target));
            cluster.putEventually("w1", "not-backed-up", "v");
            assertThat(card(page, "Restore points")).containsText("gap");
            PageBrowser.go(page, "Overview");
            assertThat(page.getByLabel("Health")).containsText("The backup has stalled.");
        } finally {
            Quorate.run(Map.of(), List.of("backup", "stop", "--controller", cluster.address("c1")));
        }
    }

    /** May fail, because a node can create the directory again between the two steps. */
    private static boolean replaceWithFile(Path directory) throws IOException {
        Files.move(directory, directory.resolveSibling(UUID.randomUUID().toString()));
        return Files.isRegularFile(Files.createFile(directory));
    }
}
