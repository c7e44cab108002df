package io.quorate.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.quorate.acceptance.browser.PageBrowser.button;
import static io.quorate.acceptance.browser.PageBrowser.card;
import static io.quorate.acceptance.browser.PageBrowser.database;
import static io.quorate.acceptance.browser.PageBrowser.field;
import static io.quorate.acceptance.browser.PageBrowser.link;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import io.quorate.acceptance.harness.SystemCommand;
import io.quorate.client.QuorateClient;
import io.quorate.core.key.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import tools.jackson.databind.json.JsonMapper;

/**
 * A key that {@code redis-cli} writes to {@code serve} is {@code user:42} in database 0 for every tool and view. Its
 * neighbor {@code user:7} is a hash, because a search finds no strings.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OneKeyEverywhereIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String KEY = "user:42";
    private static final String PASSWORD = "secret";
    private static final String STORED_SPELLING = Database.COMMON_PREFIX.toString();
    private static final int READS_PER_BURST = 2_000;

    private final Path files = Quorate.freshDirectory("one-key");
    private final String backups = files.resolve("backups").toString();
    private final ServedNode node = ServedNode.serve("--password=" + PASSWORD, "--audit=all", "--partitions=2");
    private final Map<String, String> environment = Map.of("CONTROLLER", node.address(), "PASSWORD", PASSWORD);
    private final PageBrowser browser = new PageBrowser();

    @BeforeAll
    void write() throws IOException {
        node.awaitReady();
        quorate("backup", "start", backups);
        assertThat(redisCli("SET", KEY, "Ada")).isEqualTo("OK");
        redisCli("HSET", "user:7", "name", "Grace");
        redisCli("FT.CREATE", "users", "SCHEMA", "name", "TEXT");
        quorate("role", "set", "app", "write:user:", "--db", "0");
        Path password = Files.writeString(files.resolve("password"), PASSWORD);
        quorate("user", "set", "ann", "--role", "app", "--password-file", password.toString());
    }

    @AfterAll
    void close() {
        browser.close();
        node.close();
    }

    private String redisCli(String... command) {
        Stream<String> client =
                Stream.of("redis-cli", "-p", "" + node.redisPort(), "--no-auth-warning", "-a", PASSWORD);
        return output(
                SystemCommand.run(Stream.concat(client, Stream.of(command)).toArray(String[]::new)));
    }

    private String curl(String user, String target) {
        return output(SystemCommand.run(
                "curl",
                "-sS",
                "-H",
                "Accept: application/json",
                "-u",
                user + ":" + PASSWORD,
                "http://127.0.0.1:" + (node.port() + 1) + target));
    }

    private String quorate(String... arguments) {
        Quorate.Ended ended = Quorate.run(environment, List.of(arguments));
        return output(new SystemCommand.ExitResult(ended.exitCode(), ended.output()));
    }

    private static String output(SystemCommand.ExitResult result) {
        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output()).doesNotContain(STORED_SPELLING);
        return result.output().strip();
    }

    /** Makes the key hot for the next ten seconds. */
    private void readOften() {
        try (Jedis redis = node.redis()) {
            redis.auth(PASSWORD);
            try (Pipeline pipeline = redis.pipelined()) {
                for (int read = 0; read < READS_PER_BURST; read++) {
                    pipeline.get(KEY);
                }
            }
        }
    }

    @Test
    void curlJavaAndGetReadItAndTheShardedDatabasePointsToIt() {
        assertThat(curl("default", "/kv/user:42?db=0")).contains("\"key\":\"user:42\"", "Ada");
        assertThat(curl("default", "/kv/user:42")).contains("does not exist in database 16", "Add db=0");
        try (QuorateClient client = QuorateClient.builder()
                .address(node.address())
                .credentials("default", PASSWORD)
                .deadline(TIMEOUT)
                .build()) {
            assertThat(client.database(0).get(KEY).text()).contains("Ada");
            assertThat(client.get(KEY).text()).isEmpty();
        }
        assertThat(quorate("get", KEY, "--db", "0")).startsWith("Ada");
    }

    @Test
    void aWatchReportsIt() throws IOException {
        Path output = files.resolve("watch.txt");
        Process watch = Quorate.start(output, environment, List.of("watch", "user:", "--db", "0"));
        try {
            await().atMost(TIMEOUT)
                    .until(() -> redisCli("SET", KEY, "Ada").equals("OK")
                            && Files.readString(output).contains("Ada"));
        } finally {
            watch.destroy();
            watch.onExit().join();
        }
        assertThat(Files.readString(output)).containsPattern("put\tuser:42\t").doesNotContain(STORED_SPELLING);
    }

    @Test
    void topShowsIt() {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            readOften();
            assertThat(quorate("top", "--once")).containsPattern(" 0 +user:42 ");
        });
    }

    @Test
    void aRoleGrantsItAndTheAuditLogNamesIt() {
        assertThat(quorate("role", "list")).contains("write-db:0:user:");
        assertThat(redisCli("--user", "ann", "GET", KEY)).isEqualTo("Ada");
        assertThat(curl("ann", "/kv/user:42?db=0")).contains("Ada");
        assertThat(curl("ann", "/kv/user:42?db=16")).contains("forbidden");

        Path log = node.directory().resolve(".quorate/audit.log");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(Files.readString(log))
                        .containsPattern("\"asked\",\"user\":\"ann\".*user:42.* database 0")
                        .containsPattern("\"refused\",\"user\":\"ann\".*user:42.* database 16")
                        .doesNotContain(STORED_SPELLING));
    }

    @Test
    void anExportHasIt() {
        Path export = files.resolve("export.ndjson");
        quorate("export", export.toString());
        assertThat(export).content().contains("{\"db\":0,\"key\":\"user:42\"").doesNotContain(STORED_SPELLING);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void historyShowsItsDeletionAndRestoreUndoesIt() {
        Instant written = Instant.now();
        Instant before = await().atMost(TIMEOUT).until(this::newestRestorePoint, written::isBefore);
        assertThat(redisCli("DEL", KEY)).isEqualTo("1");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(quorate("history", KEY, "--db", "0"))
                        .containsPattern("put +Ada")
                        .contains("deleted"));
        assertThat(quorate("restore", backups, "--at", before.toString(), "--prefix", "user:4", "--db", "0"))
                .contains("1 written");
        assertThat(redisCli("GET", KEY)).isEqualTo("Ada");
    }

    private Instant newestRestorePoint() {
        String status = SystemCommand.run("curl", "-sS", "-u", "default:" + PASSWORD, node.address() + "/admin/backup")
                .output();
        return Instant.parse(
                JsonMapper.shared().readTree(status).at("/backup/newest").asString(Instant.EPOCH.toString()));
    }

    private Page signIn(String user) {
        Page page = browser.blank();
        page.navigate(node.address());
        PageBrowser.signIn(page, user, PASSWORD);
        return page;
    }

    private static void go(Page page, String view) {
        assertThat(page.locator("body")).not().containsText(STORED_SPELLING);
        PageBrowser.go(page, view);
        assertThat(database(page)).hasValue("0");
    }

    @Test
    void everyViewOfTheConsoleShowsIt() {
        try (Page page = signIn("default")) {
            assertThat(database(page)).hasValue("16");
            assertThat(page.locator("header .pill")).containsText("healthy");
            assertThat(page.getByLabel("Views").evaluate("links => links.scrollWidth <= links.clientWidth"))
                    .as("the header has room for every link")
                    .isEqualTo(true);
            Locator read = card(page, "Read a key");
            field(read, "Key").fill(KEY);
            button(read, "Read").click();
            link(read, "Select database 0").click();
            assertThat(read.locator("pre")).hasText("Ada");
            assertThat(card(page, "Replicas of a key")).containsText("Ada");

            go(page, "Data");
            Locator keys = card(page, "Keys");
            button(keys, "Count all").click();
            assertThat(keys).containsText(redisCli("DBSIZE") + " keys in database 0.");
            link(keys, "user:").click();
            assertListedAndWatched(page);

            go(page, "Search");
            link(card(page, "Search"), "user:7").click();
            assertThat(card(page, "Key")).containsText("Grace");

            go(page, "Cluster");
            assertThat(card(page, "Databases").locator("[aria-current=true] > *"))
                    .containsText(new String[] {"0", "", "2"});
            go(page, "Access");
            assertThat(card(page, "Roles")).containsText("write-db:0:user: read and write keys with prefix user:");

            go(page, "Activity");
            database(page).selectOption("5");
            Locator hottest = card(page, "Hottest keys");
            await().atMost(TIMEOUT).pollInSameThread().until(() -> {
                readOften();
                return hottest.getByText("user:42 in database 0").isVisible();
            });
            link(hottest, KEY).and(page.locator("[href*='db=0&']")).click();
            assertThat(card(page, "Key").locator("pre")).hasText("Ada");
            go(page, "Overview");
        }
    }

    @Test
    void aUserWithoutMonitorSeesTheSameNumber() {
        try (Page page = signIn("ann")) {
            assertThat(page.locator(".limits")).hasText("You can read and write keys with prefix user: in database 0.");
            assertThat(database(page).locator("option")).hasText(new String[] {"0"});
            go(page, "Data");
            assertListedAndWatched(page);
        }
    }

    private void assertListedAndWatched(Page page) {
        link(card(page, "Keys"), "42").click();
        assertThat(card(page, "Key").locator(".result-title")).hasText(KEY);
        assertThat(card(page, "Key").locator("pre")).hasText("Ada");
        Locator watch = card(page, "Watch");
        button(watch, "Start").click();
        assertThat(watch).containsText("Watching keys with prefix user: in database 0");
        redisCli("SET", KEY, "Ada");
        assertThat(button(watch, KEY).first()).isVisible();
    }
}
