package io.quorate.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.quorate.acceptance.browser.PageBrowser.button;
import static io.quorate.acceptance.browser.PageBrowser.card;
import static io.quorate.acceptance.browser.PageBrowser.field;
import static io.quorate.acceptance.browser.PageBrowser.link;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.harness.RedisConnection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.json.JsonProtocol.JsonCommand;

/** Tests listing and watching keys in the web console, in a real browser on a real cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
class WebPageKeysIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final String HEARTBEAT = "{\"event\":\"heartbeat\",\"position\":\"there\"}";
    private static final Pattern THROUGH = Pattern.compile("through (w\\d+)\\.");

    private ClusterUnderTest cluster;
    private PageBrowser browser;

    @BeforeAll
    void open() {
        cluster = ClusterUnderTest.up("web-page-keys", "--partitions", "8");
        browser = new PageBrowser();
    }

    @AfterAll
    void close() {
        browser.close();
        cluster.close();
    }

    private int send(String worker, String method, String keyAndQuery, String body) {
        try {
            Map<String, String> headers =
                    Map.of("Content-Type", "application/json", "Idempotency-Key", method + keyAndQuery);
            return cluster.sendKeyRequest(worker, method, keyAndQuery, headers, body)
                    .statusCode();
        } catch (IOException noResponse) {
            return 0;
        }
    }

    /** Writes the key exactly once, retrying with an idempotency key. */
    private void put(String worker, String keyAndQuery, String value) {
        await(keyAndQuery + " is written")
                .atMost(TIMEOUT)
                .until(() -> send(worker, "PUT", keyAndQuery, "{\"value\":\"" + value + "\"}") == 201);
    }

    private Jedis redis() {
        return new Jedis("127.0.0.1", cluster.redisPort("w1"), TIMEOUT_MILLIS);
    }

    private static Locator found(Page page) {
        return card(page, "Keys").locator("tbody tr");
    }

    private static Locator changes(Page page) {
        return card(page, "Watch").getByRole(AriaRole.LISTITEM);
    }

    private static Locator list(Page page, String prefix) {
        Locator card = card(page, "Keys");
        field(card, "Prefix").fill(prefix);
        assertThat(page).hasURL(Pattern.compile("prefix=" + prefix.replace("/", "%2F") + "$"));
        return card;
    }

    private static Locator watch(Page page, String prefix) {
        Locator card = card(page, "Watch");
        field(card, "Prefix").fill(prefix);
        button(card, "Start").click();
        return card;
    }

    @Test
    void keysAreListedInPagesAndDeletedByPrefixAfterACount() {
        String items = IntStream.range(0, 120)
                .mapToObj("{\"op\":\"put\",\"key\":\"paged/%03d\",\"value\":\"v\"}"::formatted)
                .collect(Collectors.joining(","));
        assertThat(cluster.post("w1", "/batch", "{\"items\":[" + items + "]}").status())
                .isEqualTo(200);
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            Locator card = list(page, "paged/");
            assertThat(card).containsText("Rows 1 to 50");
            assertThat(found(page)).hasCount(50);
            assertThat(found(page).first()).containsText("000");
            assertThat(button(card, "Previous")).isDisabled();
            button(card, "Next").click();
            assertThat(card).containsText("Rows 51 to 100");
            assertThat(found(page).first()).containsText("050");
            button(card, "Next").click();
            assertThat(card).containsText("Rows 101 to 120");
            assertThat(found(page)).hasCount(20);
            assertThat(button(card, "Next")).isDisabled();
            button(card, "Previous").click();
            assertThat(found(page).first()).containsText("050");
            button(card, "Count all").click();
            assertThat(card).containsText("120 keys with the prefix paged/ in database 0.");
            list(page, "paged/11");
            assertThat(found(page)).hasCount(10);
            button(card, "Delete prefix…").click();
            button(card, "Delete 10 keys").click();
            assertThat(card).containsText("Done: 10 keys deleted.");
            assertThat(card).containsText("Database 0 has no keys with this prefix.");
            assertThat(cluster.get("w1", "/kv?prefix=paged/&count").text("count"))
                    .isEqualTo("110");
        }
    }

    @Test
    void aPrefixWithoutKeysShowsAnEmptyMessage() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            assertThat(list(page, "nobody/")).containsText("Database 0 has no keys with this prefix.");
            assertThat(found(page)).hasCount(0);
        }
    }

    @Test
    void aListedKeyShowsItsTypeSizeAndTtlAndUpdatesItself() {
        put("w1", "shown/a?ttl=1h", "a value");
        put("w1", "shown/b", "x");
        try (Page page = browser.open(cluster, ColorScheme.DARK, "data")) {
            list(page, "shown/");
            assertThat(found(page)).hasCount(2);
            assertThat(found(page).first()).containsText("string7 B");
            assertThat(found(page).first()).containsText(Pattern.compile("\\d+ min left"));
            assertThat(found(page).last()).not().containsText("left");
            link(card(page, "Keys"), "a").click();
            Locator read = card(page, "Key");
            assertThat(read).containsText("a value");
            assertThat(read).containsText(Pattern.compile("\\d+ min left"));
            cluster.putEventually("w1", "shown/a", "a later value");
            assertThat(read).containsText("a later value");
            assertThat(found(page).first()).containsText("13 B");
        }
    }

    @Test
    void aCollectionIsListedReadInPagesAndDeleted() {
        try (Jedis redis = redis();
                Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            redis.rpush(
                    "queue/mail",
                    IntStream.range(0, 30).mapToObj("<b>job %d"::formatted).toArray(String[]::new));
            assertThat(list(page, "queue/")).containsText("list30 elements");
            link(card(page, "Keys"), "mail").click();
            Locator read = card(page, "Key");
            assertThat(button(read, "Edit…")).hasCount(25);
            button(read, "Next").click();
            assertThat(read).containsText("Elements 26 to 30");
            redis.rpush("queue/mail", "late");
            assertThat(read).containsText("Elements 26 to 31");
            assertThat(read).containsText("The collection has changed");
            assertThat(read.getByRole(AriaRole.CELL).first()).hasText("<b>job 25");
            assertThat(button(read, "Next")).isDisabled();
            assertThat(read).containsText("list, 31 elements");
            button(read, "Edit…").nth(1).click();
            button(read, "Remove element").click();
            assertThat(read).containsText("Elements 26 to 30");
            assertThat(read).containsText("list, 30 elements");
            assertThat(redis.lrange("queue/mail", 25, 26)).containsExactly("<b>job 25", "<b>job 27");
            button(read, "Delete…").click();
            button(read, "Delete").click();
            assertThat(read).containsText("Deleted");
            assertThat(redis.exists("queue/mail")).isFalse();
        }
    }

    @Test
    void aFieldShowsItsTtlAndIsEditedUnlessItHasChanged() {
        try (Jedis redis = redis();
                Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            redis.hset("cart/ada", "coupon", "old");
            redis.hset("cart/ada", "owner", "Ada");
            redis.hexpire("cart/ada", 36_000, "coupon");
            list(page, "cart/");
            link(card(page, "Keys"), "ada").click();
            Locator read = card(page, "Key");
            assertThat(read.getByRole(AriaRole.ROW).nth(1)).containsText(Pattern.compile("10 .* left"));
            button(read, "Edit…").first().click();
            read.getByLabel("value").fill("new");
            button(read, "Save").click();
            assertThat(read).containsText("couponnew");
            assertThat(redis.httl("cart/ada", "coupon").getFirst()).isPositive();

            button(read.getByRole(AriaRole.ROW).filter(new Locator.FilterOptions().setHasText("owner")), "Edit…")
                    .click();
            redis.hset("cart/ada", "owner", "Grace");
            button(read, "Remove element").click();
            assertThat(read).containsText("The element has changed");
            assertThat(redis.hget("cart/ada", "owner")).isEqualTo("Grace");
        }
    }

    @Test
    void anEditKeepsLineEndingsAndTheExpiryTime() {
        try (Jedis redis = redis();
                Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            redis.hset("mail/hash", "body", "one\r\ntwo\r\n");
            redis.rpush("mail/list", "a\r\nb\n");
            redis.set("mail/string", "one\r\n");
            redis.expire("mail/string", 3_600);
            long expiresMillis = redis.pexpireTime("mail/string");
            Locator keys = list(page, "mail/");
            Locator key = card(page, "Key");

            link(keys, "hash").click();
            button(key, "Edit…").click();
            field(key, "value").fill(field(key, "value").inputValue() + "three\n");
            button(key, "Save").click();
            assertThat(key.getByRole(AriaRole.TABLE)).containsText("three");
            assertThat(redis.hget("mail/hash", "body")).isEqualTo("one\r\ntwo\r\nthree\r\n");

            link(keys, "list").click();
            assertThat(key).containsText("list, 1 element");
            button(key, "Edit…").click();
            assertThat(field(key, "value, in hexadecimal")).hasValue("61 0d 0a 62 0a");
            field(key, "value, in hexadecimal").fill("61 0d 0a 63 0a");
            button(key, "Save").click();
            assertThat(key).containsText("Saved.");
            assertThat(redis.lindex("mail/list", 0)).isEqualTo("a\r\nc\n");

            link(keys, "string").click();
            button(key, "Edit").click();
            field(key, "Value").fill("one\ntwo");
            button(key, "Save").click();
            assertThat(key).containsText("Saved.");
            assertThat(redis.get("mail/string")).isEqualTo("one\r\ntwo");
            assertThat(redis.pexpireTime("mail/string")).isEqualTo(expiresMillis);
        }
    }

    @Test
    void aStreamShowsItsCounterWithoutRounding() throws IOException {
        try (RedisConnection redis = new RedisConnection(cluster.redisPort("w1"))) {
            redis.call("XADD", "counted", "1-1", "a", "b");
            redis.call("XSETID", "counted", "2-1", "ENTRIESADDED", "9007199254740993");
        }
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data?key=counted")) {
            assertThat(card(page, "Key")).containsText("9007199254740993");
        }
    }

    @Test
    void aCollectionALargeValueAndAFieldTakeATtlAsItIsDisplayed() {
        try (Jedis redis = redis();
                Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            redis.hset("timed/hash", "a", "1");
            redis.set("timed/large", "x".repeat(2 << 20));
            Locator keys = list(page, "timed/");
            Locator key = card(page, "Key");
            for (String name : List.of("large", "hash")) {
                link(keys, name).click();
                assertThat(key).containsText("timed/" + name);
                setTtl(key, "90min");
                assertThat(key).containsText(Pattern.compile("(89|90) min left"));
                assertThat(redis.ttl("timed/" + name)).isBetween(5_200L, 5_400L);
            }
            setTtl(key, "1200 d left");
            assertThat(key).containsText("1200 d left");
            setTtl(key, "none");
            assertThat(key).containsText("TTLnone");

            button(key, "Edit…").click();
            field(key, "TTL").fill("soon");
            button(key, "Save").click();
            assertThat(key).containsText("A TTL is none, or a number");
            field(key, "TTL").fill("90 min");
            button(key, "Save").click();
            assertThat(key).containsText(Pattern.compile("(89|90) min left"));
            assertThat(redis.httl("timed/hash", "a").getFirst()).isBetween(5_200L, 5_400L);
            assertThat(redis.ttl("timed/hash")).isEqualTo(-1);
            assertThat(redis.strlen("timed/large")).isEqualTo(2 << 20);
        }
    }

    private static void setTtl(Locator key, String ttl) {
        button(key, "Set TTL…").click();
        field(key, "TTL").fill(ttl);
        button(key, "Save").click();
    }

    @Test
    void aBinaryNameIsTypedAsItIsDisplayed() {
        put("w1", "raw%FF", "bytes");
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data?prefix=raw")) {
            assertThat(link(card(page, "Keys"), "base64:cmF3/w==")).isVisible();
            field(card(page, "Open or create a key"), "Key").fill("base64:cmF3/w==");
            page.keyboard().press("Enter");
            assertThat(card(page, "Key").locator("pre")).hasText("bytes");
        }
    }

    @Test
    void keysThatAUrlCannotHoldAreListedAndEdited() {
        Map<String, String> labels = Map.of("", "empty key", "..", "..", "k".repeat(100_000), "k".repeat(4_096) + "…");
        try (Jedis redis = redis()) {
            redis.select(9);
            labels.keySet().forEach(name -> redis.set(name, "length " + name.length()));
            try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data?db=9")) {
                Locator key = card(page, "Key");
                labels.forEach((name, label) -> {
                    link(card(page, "Keys"), label).click();
                    assertThat(key.locator("pre")).hasText("length " + name.length());
                    button(key, "Edit").click();
                    field(key, "Value").fill("edited\n");
                    button(key, "Save").click();
                    assertThat(key).containsText("Saved.");
                    assertThat(redis.get(name)).isEqualTo("edited\n");
                });
            }
        }
    }

    @Test
    void aGroupThatIsTooLongForAPrefixLeadsToItsKeys() {
        String query = "query " + "é".repeat(3_000);
        try (Jedis redis = redis()) {
            redis.select(10);
            redis.mset(query + "::uuid", "cached", "other", "v");
        }
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data?db=10")) {
            Locator keys = card(page, "Keys");
            link(keys, query + ":").click();
            assertThat(field(keys, "Prefix")).not().isEmpty();
            assertThat(field(keys, "Prefix").inputValue().length()).isEqualTo(2_051);
            assertThat(found(page)).hasCount(1);
            link(keys, query + "::uuid").click();
            assertThat(card(page, "Key").locator("pre")).hasText("cached");
        }
    }

    @Test
    void afterBackThePrefixBoxShowsWhatIsDeleted() {
        put("w1", "back/kept/a", "v");
        put("w1", "back/other/a", "v");
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data?prefix=back/")) {
            Locator keys = card(page, "Keys");
            link(keys, "kept/").click();
            assertThat(field(keys, "Prefix")).hasValue("back/kept/");
            list(page, "back/other/");
            page.goBack();
            assertThat(link(keys, "kept/")).isVisible();
            assertThat(field(keys, "Prefix")).hasValue("back/");

            field(keys, "Prefix").fill("back/other/");
            button(keys, "Delete prefix…").click();
            button(keys, "Delete 1 key").click();
            assertThat(keys).containsText("Done: 1 key deleted.");
            assertThat(cluster.read("w1", "back/kept/a").status()).isEqualTo(200);
        }
    }

    @Test
    void aKeyIsDeletedRightAfterAnEditOfItsElement() {
        try (Jedis redis = redis()) {
            redis.hset("edited", "a", "1");
            try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data?key=edited")) {
                Locator key = card(page, "Key");
                button(key, "Edit…").click();
                field(key, "value").fill("2");
                // Only the edit itself can now make the page read the key again.
                page.evaluate("() => { window.setTimeout = () => 0; }");
                page.waitForResponse(
                        response -> response.request().method().equals("POST"),
                        () -> button(key, "Save").click());
                button(key, "Delete…").click();
                button(key, "Delete").click();
                assertThat(key).containsText("Deleted.");
            }
            assertThat(redis.exists("edited")).isFalse();
        }
    }

    @Test
    void aKeyThatKeepsChangingIsOverwrittenAndDeletedAfterAWarning() {
        try (Jedis redis = redis();
                Page page = browser.open(cluster, ColorScheme.LIGHT, "data?key=busy")) {
            redis.incr("busy");
            page.route(Pattern.compile("/ui/api/kv/busy"), route -> {
                if (!route.request().method().equals("GET")) {
                    redis.incr("busy");
                }
                route.resume();
            });
            Locator key = card(page, "Key");
            button(key, "Edit").click();
            field(key, "Value").fill("100");
            List.of("Save", "Overwrite theirs", "Overwrite anyway")
                    .forEach(name -> button(key, name).click());
            assertThat(key).containsText("Saved.");
            assertThat(redis.get("busy")).isEqualTo("100");

            button(key, "Delete…").click();
            button(key, "Delete").click();
            assertThat(key).containsText("Not deleted.");
            assertThat(redis.get("busy")).isEqualTo("101");
            button(key, "Delete anyway").click();
            assertThat(key).containsText("Deleted.");
            assertThat(redis.exists("busy")).isFalse();

            PageBrowser.go(page, "Overview");
            PageBrowser.write(page, "busy", "200");
            assertThat(redis.get("busy")).isEqualTo("200");
        }
    }

    @Test
    void aFieldOrScoreThatKeepsChangingIsOverwrittenAndRemovedAfterAWarning() {
        try (Jedis redis = redis();
                Page page = browser.open(cluster, ColorScheme.LIGHT, "data?prefix=counters/")) {
            Runnable change = () -> {
                redis.hincrBy("counters/hash", "n", 1);
                redis.zincrby("counters/zset", 1, "n");
            };
            change.run();
            page.route(Pattern.compile("/ui/api/collections/"), route -> {
                if (route.request().method().equals("POST")) {
                    change.run();
                }
                route.resume();
            });
            Locator key = card(page, "Key");
            link(card(page, "Keys"), "hash").click();
            button(key, "Edit…").click();
            field(key, "value").fill("100");
            button(key, "Save").click();
            assertThat(key).containsText("The element has changed");
            assertThat(key.innerText()).contains("Overwrite anyway");
            assertThat(redis.hget("counters/hash", "n")).isEqualTo("2");
            button(key, "Overwrite anyway").click();
            assertThat(key).containsText("Saved.");
            assertThat(redis.hget("counters/hash", "n")).isEqualTo("100");

            link(card(page, "Keys"), "zset").click();
            assertThat(key).containsText("zset, 1 element");
            List.of("Edit…", "Remove element", "Remove anyway")
                    .forEach(name -> button(key, name).click());
            assertThat(key).containsText("Removed.");
            assertThat(redis.exists("counters/zset")).isFalse();
        }
    }

    @Test
    void anUnsavedEditIsDroppedOnlyAfterAQuestion() {
        try (Jedis redis = redis();
                Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            redis.set("unsaved/string", "old");
            redis.hset("unsaved/hash", "a", "old");
            Locator keys = list(page, "unsaved/");
            Locator key = card(page, "Key");
            link(keys, "string").click();
            button(key, "Edit").click();
            field(key, "Value").fill("mine");
            String url = page.url();
            List<Runnable> ways = List.of(
                    () -> link(keys, "hash").click(),
                    () -> link(key, "Close").click(),
                    () -> PageBrowser.go(page, "Cluster"),
                    () -> PageBrowser.database(page).selectOption("1"),
                    () -> page.evaluate("history.back()"),
                    () -> page.evaluate("location.reload()"));
            for (Runnable leave : ways) {
                PageBrowser.answer(page, false, leave);
                assertThat(page).hasURL(url);
                assertThat(field(key, "Value")).hasValue("mine");
                assertThat(PageBrowser.database(page)).hasValue("0");
            }
            assertThat(PageBrowser.answer(page, true, ways.getFirst())).contains("unsaved changes");

            button(key, "Edit…").click();
            field(key, "value").fill("mine");
            PageBrowser.answer(page, false, ways.get(2));
            redis.del("unsaved/hash");
            assertThat(key).containsText("This key does not exist in database 0.");
            assertThat(field(key, "value")).hasValue("mine");
            assertThat(redis.get("unsaved/string")).isEqualTo("old");
        }
    }

    @Test
    void aLargeDocumentIsShownAsJsonAndDownloaded() throws IOException {
        String document = "{\"id\":9007199254740993,\"text\":\"" + "ä, b ".repeat(400_000) + "\"}";
        try (Jedis redis = redis()) {
            redis.sendCommand(JsonCommand.SET, "long-document", "$", document);
        }
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data?key=long-document")) {
            Locator key = card(page, "Key");
            assertThat(key).containsText("The beginning of 2.29 MiB");
            assertThat(key.locator("pre").textContent())
                    .startsWith("{\n  \"id\": 9007199254740993,\n  \"text\": \"ä, b ä, b ");
            assertThat(key.getByRole(AriaRole.TABLE)).hasCount(0);
            Path file =
                    page.waitForDownload(() -> button(key, "Download").click()).path();
            assertThat(Files.readString(file).equals(document)).isTrue();
        }
    }

    @Test
    void keysAreListedWithoutValuesAndAFailedListingIsRetried() {
        put("w1", "again/a", "v");
        List<String> requests = new ArrayList<>();
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            page.route("**/ui/api/kv?db=0&prefix=again*", route -> {
                requests.add(route.request().url());
                if (requests.size() == 1) {
                    route.fulfill(problem(503, "not-ready", "no worker for now", true));
                } else {
                    route.resume();
                }
            });
            list(page, "again/");
            assertThat(found(page)).hasCount(1);
        }
        assertThat(requests).hasSizeGreaterThan(1).noneMatch(url -> url.contains("values"));
    }

    @Test
    void controlCharactersAreEscapedAndLongKeysAreTruncated() {
        put("w1", "odd/%E2%80%AEfdp.exe", "v");
        put("w1", "odd/%0Aline%01", "v");
        put("w1", "odd/" + "k".repeat(200), "v");
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            Locator card = list(page, "odd/");
            assertThat(found(page)).hasCount(3);
            assertThat(link(card, "\\u202efdp.exe")).isVisible();
            assertThat(link(card, "\\nline\\u0001")).isVisible();
            assertThat(found(page).all())
                    .allSatisfy(item -> assertThat(requireNonNull(item.boundingBox()).height)
                            .isLessThan(80));
        }
    }

    @Test
    void aBinaryValueIsUploadedShownInHexEditedAndDownloaded() throws IOException {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data?keyBase64=Ymlu/w%3D%3D")) {
            Locator key = card(page, "Key");
            button(key, "Create").click();
            field(key, "Upload a file")
                    .setInputFiles(new FilePayload("a.png", "image/png", new byte[] {'<', '\r', -1}));
            assertThat(key).containsText("From a.png");
            button(key, "Save").click();
            assertThat(key.getByLabel("Value", new Locator.GetByLabelOptions().setExact(true)))
                    .containsText("3c 0d ff");
            button(key, "Edit").click();
            field(key, "Value, in hexadecimal").fill("3c 0d f");
            button(key, "Save").click();
            assertThat(key).containsText("pairs of hexadecimal digits");
            field(key, "Value, in hexadecimal").fill("3c 0d fe");
            button(key, "Save").click();
            assertThat(key.locator("pre")).containsText("3c 0d fe");
            assertThat(key).containsText("image/png");

            Path file =
                    page.waitForDownload(() -> button(key, "Download").click()).path();
            assertThat(Files.readAllBytes(file)).containsExactly('<', '\r', -2);
        }
    }

    @Test
    void aLargeFileIsUploadedInParts() throws IOException {
        byte[] content = new byte[2_500_000];
        new Random(2).nextBytes(content);
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data?key=uploaded")) {
            Locator key = card(page, "Key");
            button(key, "Create").click();
            field(key, "Upload a file").setInputFiles(new FilePayload("b.png", "image/png", content));
            assertThat(key).containsText("From b.png");
            button(key, "Save").click();
            Path file =
                    page.waitForDownload(() -> button(key, "Download").click()).path();
            assertThat(Arrays.mismatch(Files.readAllBytes(file), content)).isEqualTo(-1);
        }
    }

    @Test
    void aLargeStringIsDownloadedAndALargeElementIsCut() throws IOException {
        byte[] content = new byte[3 << 20];
        new Random(1).nextBytes(content);
        try (Jedis redis = redis()) {
            redis.set("large/string".getBytes(StandardCharsets.UTF_8), content);
            redis.rpush("large/list", "x".repeat(content.length));
        }
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data?key=large/string")) {
            Path file = page.waitForDownload(
                            () -> button(card(page, "Key"), "Download").click())
                    .path();
            assertThat(Arrays.mismatch(Files.readAllBytes(file), content)).isEqualTo(-1);
        }
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data?key=large/list")) {
            assertThat(card(page, "Key")).containsText("cut to their first 4 KiB");
        }
    }

    @Test
    void jsonIsIndentedWithoutChangingItAndAHugeValueIsCut() throws IOException {
        Map<String, String> text = Map.of("Content-Type", "text/plain");
        cluster.sendKeyRequest("w1", "PUT", "json", text, "{\"n\":12345678901234567890,\"n\":[\"<i>,\\\"]\",{}]}");
        cluster.sendKeyRequest("w1", "PUT", "huge", text, (Character.toString(0x202e) + "<b>").repeat(170_000));
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data?key=json")) {
            assertThat(card(page, "Key").locator("pre").textContent())
                    .isEqualTo("{\n  \"n\": 12345678901234567890,\n  \"n\": [\n    \"<i>,\\\"]\",\n    {}\n  ]\n}");
            page.navigate(cluster.address("c1") + "/#/data?key=huge");
            assertThat(card(page, "Key")).containsText("The beginning of 996 KiB");
            assertThat(card(page, "Key").locator("pre")).containsText("\\u202e<b>\\u202e<b>");
        }
    }

    /** A browser needs a minute to lay out an element for each of 30,000 control characters. */
    @Test
    void aBitmapIsShownInHexAndItsTextHasFewElements() {
        try (Jedis redis = redis()) {
            redis.setbit("bitmap", 8 * 3_000 - 1, true);
        }
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data?key=bitmap")) {
            Locator key = card(page, "Key");
            String first = key.locator("pre").textContent();
            button(key, "Text").click();
            assertThat(key.locator("pre")).hasText("\\u0000".repeat(2_999) + "\\u0001");
            assertThat(key.locator("pre *").count()).isLessThan(1_000);
            assertThat(first).startsWith("0000  00 00");
        }
    }

    @Test
    void namesAndValuesAreNotSpellChecked() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            assertThat(field(card(page, "Write a key"), "Value")).isVisible();
            assertThat(page.locator("input, textarea").evaluateAll("all => all.filter(it => it.spellcheck).length"))
                    .isEqualTo(0);
        }
    }

    @Test
    void theKeyListIsASingleTabStop() {
        put("w1", "stop/a", "v");
        put("w1", "stop/b", "v");
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            Locator card = list(page, "stop/");
            assertThat(found(page)).hasCount(2);
            link(card, "a").focus();
            page.keyboard().press("ArrowDown");
            assertThat(link(card, "b")).isFocused();
            page.keyboard().press("Tab");
            assertThat(button(card, "Count all")).isFocused();
        }
    }

    @Test
    void keysCanBeListedForOneWorker() {
        put("w1", "held/a", "v");
        String holder = cluster.get("c1", "/map?key=held/a").text("primaryId");
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            Locator card = list(page, "held/");
            assertThat(found(page)).hasCount(1);
            field(card, "Stored on").selectOption(holder);
            assertThat(card).containsText("Keys in the replicas on " + holder);
            assertThat(link(card, "held/a")).isVisible();
        }
    }

    @Test
    void aWatchShowsPutsDeletesAndExpirationsNewestFirst() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            Locator card = watch(page, "seen/");
            assertThat(card).containsText(THROUGH);
            put("w1", "seen/a", "first");
            put("w2", "unseen/a", "other");
            assertThat(changes(page)).hasCount(1);
            assertThat(changes(page).first()).containsText("put");
            assertThat(changes(page).first()).containsText("first");
            assertThat(send("w1", "DELETE", "seen/a", "")).isEqualTo(204);
            assertThat(changes(page)).hasCount(2);
            assertThat(changes(page).first()).containsText("delete");
            put("w3", "seen/b?ttl=1s", "short");
            assertThat(changes(page)).hasCount(4);
            assertThat(changes(page).first()).containsText("expire");
            assertThat(card).containsText("4 changes received");
            button(card, "Stop").click();
            assertThat(button(card, "Start")).isVisible();
            button(card, "seen/b").first().click();
            assertThat(card(page, "Key")).containsText("seen/b");
        }
    }

    @Test
    void aWatchResumesWithoutAGapAfterItsWorkerIsKilled() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            Locator card = watch(page, "kept/");
            assertThat(card).containsText(THROUGH);
            put("w1", "kept/before", "v");
            assertThat(changes(page)).hasCount(1);
            Matcher through = THROUGH.matcher(card.innerText());
            assertThat(through.find()).isTrue();
            String killed = through.group(1);
            cluster.kill(killed);
            String other = cluster.workers().stream()
                    .filter(worker -> !worker.equals(killed))
                    .findFirst()
                    .orElseThrow();
            put(other, "kept/meanwhile", "v");
            put(other, "kept/after", "v");
            assertThat(card).containsText("3 changes received");
            assertThat(changes(page).first()).containsText("kept/after");
            assertThat(changes(page)).hasCount(3);
            assertThat(card).not().containsText("missed");
            cluster.start(killed);
            cluster.awaitHealthy(TIMEOUT);
        }
    }

    @Test
    void aWatchRetriesAfterAnErrorAndReportsMissedChanges() {
        List<String> requests = new ArrayList<>();
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            page.route("**/ui/api/watch?*", route -> {
                requests.add(route.request().url());
                switch (requests.size()) {
                    case 1 -> route.fulfill(problem(503, "not-ready", "no worker for now"));
                    case 2 -> route.fulfill(lines(HEARTBEAT));
                    case 3 -> route.fulfill(problem(410, "position-gone", "long ago"));
                    default -> route.resume();
                }
            });
            Locator card = watch(page, "missed/");
            assertThat(card).containsText("Changes were missed here.");
            assertThat(card).containsText(THROUGH);
            put("w1", "missed/a", "v");
            assertThat(changes(page)).hasCount(2);
            assertThat(changes(page).first()).containsText("missed/a");
            assertThat(changes(page).last()).containsText("long ago");
        }
        assertThat(requests.get(1)).doesNotContain("from=");
        assertThat(requests.get(2)).contains("from=there");
        assertThat(requests.get(3)).doesNotContain("from=");
    }

    @Test
    void aWatchThatKeepsDisconnectingBacksOff() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            page.route("**/ui/api/watch?*", route -> route.fulfill(lines(HEARTBEAT)));
            Locator card = watch(page, "ending/");
            assertThat(card).containsText("Retrying in 2 s");
            assertThat(card).containsText("Retrying in 4 s");
        }
    }

    @Test
    void aWatchIgnoresUnknownEventTypes() {
        String later = "{\"event\":\"of-a-later-release\",\"position\":\"later\"}";
        String change = "{\"event\":\"delete\",\"key\":\"over/a\",\"revision\":\"7-41\",\"timeMillis\":1,"
                + "\"partition\":0,\"position\":\"last\"}";
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "data")) {
            page.route("**/ui/api/watch?*", route -> route.fulfill(lines(HEARTBEAT, later, change)));
            Locator card = watch(page, "over/");
            assertThat(changes(page).first()).containsText("over/a");
            button(card, "Stop").click();
            assertThat(button(card, "Start")).isVisible();
            assertThat(card).not().containsText("of-a-later-release");
        }
    }

    private static Route.FulfillOptions problem(int status, String type, String detail) {
        return problem(status, type, detail, false);
    }

    private static Route.FulfillOptions problem(int status, String type, String detail, boolean retryable) {
        return new Route.FulfillOptions()
                .setStatus(status)
                .setContentType("application/problem+json")
                .setBody(
                        "{\"type\":\"urn:quorate:problem:%s\",\"title\":\"So\",\"status\":%d,\"detail\":\"%s\",\"retryable\":%b}"
                                .formatted(type, status, detail, retryable));
    }

    /** Returns a response that ends after these lines. */
    private static Route.FulfillOptions lines(String... lines) {
        return new Route.FulfillOptions()
                .setStatus(200)
                .setContentType("application/x-ndjson")
                .setBody(String.join("\n", lines) + "\n");
    }
}
