package io.quorate.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.quorate.acceptance.browser.PageBrowser.signIn;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.harness.RedisConnection;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import redis.clients.jedis.Jedis;

/** Tests the web console in a real browser, on a real cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WebPageIT {
    private static final int REDIS_TIMEOUT_MILLIS = 30_000;

    private ClusterUnderTest cluster;
    private PageBrowser browser;

    @BeforeAll
    void open() {
        cluster = ClusterUnderTest.inOneProcess("web-page", "--partitioner=crc16");
        browser = new PageBrowser();
    }

    @AfterAll
    void close() {
        browser.close();
        cluster.close();
    }

    @Test
    void aKeyIsWrittenAndReadButNotDeletedOnceItHasChanged() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            PageBrowser.write(page, "page-key", "page-value");
            Locator card = PageBrowser.card(page, "Read a key");
            PageBrowser.field(card, "Key").fill("page-key");
            PageBrowser.button(card, "Read").click();
            assertThat(card).containsText("page-value");
            assertThat(card).containsText("Served by");
            assertThat(card).containsText(Pattern.compile("leader|follower"));
            assertThat(card.locator(".facts")).containsText("linearizable");

            PageBrowser.write(page, "page-key", "second-value");
            assertThat(card).containsText("second-value");

            cluster.putEventually("w1", "page-key", "of somebody else");
            PageBrowser.button(card, "Delete…").click();
            PageBrowser.button(card, "Delete").click();
            assertThat(card).containsText("Not deleted");
            assertThat(cluster.read("w1", "page-key").body()).contains("of somebody else");
            PageBrowser.button(card, "Delete anyway").click();
            assertThat(card).containsText("Deleted.");
            assertThat(cluster.read("w1", "page-key").status()).isEqualTo(404);
        }
    }

    @Test
    void aWriteKeepsTheTtlAndTheContentType() throws IOException {
        cluster.sendKeyRequest("w1", "PUT", "typed?ttl=1h", Map.of("Content-Type", "text/csv"), "a,b");
        try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            PageBrowser.write(page, "typed", "c,d");
            assertThat(PageBrowser.card(page, "Write a key")).containsText(Pattern.compile("TTL kept\\d+ min left"));
        }
        HttpResponse<String> read = cluster.sendKeyRequest("w1", "GET", "typed", Map.of(), "");
        assertThat(read.body()).isEqualTo("c,d");
        assertThat(read.headers().map()).containsKey("quorate-ttl").containsEntry("content-type", List.of("text/csv"));
    }

    @Test
    void theReplicasOfAKeyAreAboveTheFoldAndEachIsRead() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            PageBrowser.write(page, "copied", "thrice");
            page.setViewportSize(1_366, 768);
            page.reload();
            Locator card = PageBrowser.card(page, "Replicas of a key");
            PageBrowser.field(card, "Key").fill("copied");

            assertThat(card).containsText("3 replicas agree");
            assertThat(card.getByText("thrice")).hasCount(3);
            assertThat(card.getByText("no replica")).hasCount(1);
            assertThat(card.locator(".is-leader"))
                    .containsText(cluster.get("c1", "/map?key=copied")
                            .json()
                            .path("primaryId")
                            .asString(""));
            assertThat(card.evaluate("card => scrollY + card.getBoundingClientRect().bottom < innerHeight"))
                    .isEqualTo(true);
        }
    }

    @Test
    void theConsoleAndTheCliShowElectionEvents() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "cluster")) {
            assertThat(PageBrowser.card(page, "Events")).containsText("w1 is elected in");
        }
        assertThat(Quorate.run(Map.of(), List.of("events", "--controller", cluster.address("c1")))
                        .output())
                .contains("worker w4 is registered", "w1 is elected in");
    }

    @Test
    void allWorkersAndPartitionsAreShown() {
        try (Page page = browser.open(cluster, ColorScheme.DARK, "cluster")) {
            Locator workers = PageBrowser.card(page, "Workers");
            for (String worker : cluster.workers()) {
                assertThat(workers.getByRole(
                                AriaRole.ROWHEADER,
                                new Locator.GetByRoleOptions().setName(worker).setExact(true)))
                        .isVisible();
            }
            assertThat(workers.getByText(Pattern.compile("\\d+ % full")))
                    .hasCount(cluster.workers().size());
            assertThat(PageBrowser.card(page, "Partitions").locator("[data-partition]"))
                    .hasCount(64);
            assertThat(PageBrowser.card(page, "Replication").getByRole(AriaRole.PROGRESSBAR))
                    .isVisible();
        }
    }

    @Test
    void theRedisSectionShowsAWorkersUrlConnectionsAndScripts() {
        String url = "redis://127.0.0.1:" + (cluster.port() - 1_000 + 1) + "/1";
        try (Jedis client = new Jedis(URI.create(url), REDIS_TIMEOUT_MILLIS)) {
            client.scriptLoad("return 1");
            client.scriptLoad("return 2");
            try (Page page = browser.open(cluster, ColorScheme.LIGHT, "cluster")) {
                assertThat(PageBrowser.card(page, "Redis").locator("tbody tr:first-child > *"))
                        .hasText(new String[] {"w1", url, "1", "0", "0", "0", "2", "0", "0", "0 B"});
                Locator advertised = PageBrowser.card(page, "Advertised addresses");
                assertThat(advertised).containsText("CRC16 slots");
                assertThat(advertised.locator("tbody tr:first-child > *"))
                        .hasText(new String[] {"w1", "127.0.0.1:" + cluster.redisPort("w1"), "off", "off"});
            }
        }
    }

    /** Returns a partition in the console's format. A replica is 1 if it is healthy, otherwise 0. */
    private static String partition(String state, int... copies) {
        String replicas = IntStream.range(0, copies.length)
                .mapToObj(worker -> "[%d, { healthy: %b }]".formatted(worker, copies[worker] == 1))
                .collect(Collectors.joining(", "));
        return "{ state: '%s', byWorker: new Map([%s]) }".formatted(state, replicas);
    }

    /** Returns the condition that is shown after the partition has been in its state for the given time. */
    private static String condition(Page page, String partition, int lastedMillis) {
        return String.valueOf(page.evaluate("""
            async () => {
              const { conditionsOf } = await import("/ui/cluster.js");
              const cluster = { summary: { replicas: 3, writeQuorum: 2 }, partitions: [%s] };
              return conditionsOf(cluster, conditionsOf(cluster, { since: [] }, 5000), 5000 + %d).conditions[0];
            }\
            """.formatted(partition, lastedMillis)));
    }

    @Test
    void theMapShowsATroubleOnlyOnceItHasLasted() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            assertThat(condition(page, partition("healthy", 1, 1, 1), 0)).isEqualTo("healthy");
            assertThat(condition(page, partition("moving", 1, 1, 1), 9_000)).isEqualTo("changing");
            assertThat(condition(page, partition("electing", 1, 1, 1), 1_000)).isEqualTo("changing");
            assertThat(condition(page, partition("electing", 1, 1, 1), 2_000)).isEqualTo("unwritable");
            assertThat(condition(page, partition("moving", 1, 1, 0), 2_000)).isEqualTo("under");
            assertThat(condition(page, partition("under-replicated", 1, 0, 0), 2_000))
                    .isEqualTo("unwritable");
        }
    }

    @Test
    void readingFromAWorkerWithoutAReplicaOffersTheWorkersThatHaveOne() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            PageBrowser.write(page, "kept-elsewhere", "here");
            String map = cluster.get("c1", "/map?key=kept-elsewhere").body();
            String other = cluster.workers().stream()
                    .filter(worker -> !map.contains('"' + worker + '"'))
                    .findFirst()
                    .orElseThrow();
            Locator card = PageBrowser.card(page, "Read a key");
            PageBrowser.field(card, "Key").fill("kept-elsewhere");
            PageBrowser.field(card, "From worker").selectOption(other);
            PageBrowser.field(card, "Consistency").selectOption("local");
            PageBrowser.button(card, "Read").click();
            assertThat(card).containsText(other + " has no replica of this key.");
            card.getByText(", the leader").click();
            assertThat(card).containsText("here");
        }
    }

    @Test
    void theWriteTimelineFitsItsColumnAndAPhoneShowsTheSummaryFirst() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            page.setViewportSize(1_440, 900);
            PageBrowser.field(PageBrowser.card(page, "Write a key"), "Show replication timeline")
                    .check();
            PageBrowser.write(page, "explained", "x");
            Locator timeline = page.locator(".timeline");
            assertThat(timeline).isVisible();
            assertThat(timeline.evaluate("all => all.scrollWidth <= all.clientWidth"))
                    .isEqualTo(true);
            page.setViewportSize(390, 800);
            assertThat(requireNonNull(page.locator(".figures").boundingBox()).y).isLessThan(200);
        }
    }

    @Test
    void withoutItsControllerTheConsoleSaysThatWorkersKeepServing() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            assertThat(PageBrowser.card(page, "Workers")).isVisible();
            page.route("**/ui/api/cluster", Route::abort);
            assertThat(page.getByRole(AriaRole.ALERT)).containsText("Workers that run on other machines keep serving");
        }
    }

    @Test
    void unhealthyPartitionsAreListedWithTheirReason() {
        String stuck = cluster.get("c1", "/ui/api/cluster")
                .body()
                .replace("\"healthy\",\"\"", "\"stuck\",\"an election needs w2\"");
        try (Page page = browser.blank()) {
            respond(page, "**/ui/api/cluster", stuck);
            page.navigate(cluster.address("c1") + "/");
            PageBrowser.go(page, "Cluster");
            assertThat(PageBrowser.card(page, "Replication"))
                    .containsText(Pattern.compile("Partitions \\d+, [\\d, ]+ and \\d+ more: an election needs w2"));
        }
    }

    private static void respond(Page page, String url, String json) {
        page.route(
                url,
                route -> route.fulfill(new Route.FulfillOptions()
                        .setContentType("application/json")
                        .setBody(json)));
    }

    @Test
    void theClusterViewShowsDrainsAndRegions() {
        String overview = """
            {"nowMillis":0,"intervalMillis":5000,"points":[],"level":3,"diskLow":["w2"],
             "workers":{"w1":{"ageMillis":0,"sample":{"storedBytes":0,"ledBytes":0,"logBytes":0,"freeBytes":5,"totalBytes":100,
               "certificateEndMillis":1,"backlogPercent":60,"redis":{},"transactions":{"oldestMillis":6000}}}},
             "releases":{"c1":{"version":"0.3.0","level":4},"w1":{"version":"0.2.0","level":3}},
             "maintenance":{"draining":["w4"],"drained":[],"warnings":[],"awaitsSalvage":false}}""";
        try (Page page = browser.blank()) {
            respond(page, "**/ui/api/overview", overview);
            respond(
                    page,
                    "**/ui/api/cluster",
                    cluster.get("c1", "/ui/api/cluster").body().replace("\"zone\":\"\"", "\"zone\":\"eu/a\""));
            respond(page, "**/admin/plan*", """
                {"partitions":64,"bytes":2048,"millis":9000,"steps":[{"writes":"wait-for-copy","lacking":0}]}""");
            page.navigate(cluster.address("c1") + "/");
            PageBrowser.go(page, "Cluster");
            assertThat(PageBrowser.card(page, "Drains")).containsText("w4: 1 partition and 2 KiB left, about 9 s.");
            assertThat(PageBrowser.card(page, "Regions and zones")
                            .getByText("1 of 64 partitions wait until a replica is copied."))
                    .hasCount(2);
        }
    }

    @Test
    void aWrittenKeyIsListedAndFound() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            PageBrowser.write(page, "listed-key", "x");
            page.getByText("List all keys").click();
            assertThat(PageBrowser.link(PageBrowser.card(page, "Keys"), "listed-key"))
                    .isVisible();
        }
    }

    @Test
    void formsCountsWatchesAndDeletionsFollowTheSelectedDatabase() {
        try (Jedis redis = new Jedis("127.0.0.1", cluster.redisPort("w1"), REDIS_TIMEOUT_MILLIS);
                Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            Locator database = PageBrowser.database(page);
            for (String number : List.of("3", "4")) {
                database.selectOption(number);
                assertThat(PageBrowser.card(page, "Write a key")).containsText("In database " + number);
                PageBrowser.write(page, "twin:a", "in " + number);
                assertThat(PageBrowser.card(page, "Replicas of a key").getByText("in " + number))
                        .hasCount(3);
            }
            PageBrowser.go(page, "Data");
            Locator keys = PageBrowser.card(page, "Keys");
            PageBrowser.link(keys, "twin:").click();
            PageBrowser.link(keys, "a").click();
            Locator key = PageBrowser.card(page, "Key");
            assertThat(key).containsText("in 4");
            Locator watch = PageBrowser.card(page, "Watch");
            PageBrowser.button(watch, "Start").click();
            PageBrowser.button(keys, "Delete prefix…").click();
            assertThat(keys).containsText("1 key with the prefix twin: in database 4.");

            database.selectOption("3");
            assertThat(key).containsText("in 3");
            assertThat(PageBrowser.button(keys, "Delete 1 key")).isHidden();
            assertThat(watch).containsText("Watching keys with prefix twin: in database 3");
            redis.select(4);
            redis.set("twin:b", "unseen");
            PageBrowser.button(keys, "Delete prefix…").click();
            PageBrowser.button(keys, "Delete 1 key").click();
            assertThat(watch.getByRole(AriaRole.LISTITEM)).containsText(new String[] {"twin:a"});
            assertThat(watch).containsText("1 change received");
            assertThat(redis.dbSize()).isEqualTo(2);

            page.goBack();
            assertThat(database).hasValue("4");
            assertThat(key).containsText("in 4");
            PageBrowser.link(keys, "All keys").click();
            assertThat(PageBrowser.link(keys, "twin:")).isVisible();
            PageBrowser.button(keys, "Count all").click();
            assertThat(keys).containsText("2 keys in database 4.");
        }
    }

    @Test
    void everyViewFitsAPhoneLoadsNothingFromAnotherHostAndSaysWhenItIsStale() {
        List<String> foreign = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        try (Page page = browser.blank()) {
            page.onRequest(request -> {
                if (!request.url().startsWith(cluster.address("c1"))) {
                    foreign.add(request.url());
                }
            });
            page.onPageError(errors::add);
            page.navigate(cluster.address("c1") + "/");
            page.setViewportSize(390, 800);
            Map.of(
                            "Overview",
                            "Latency",
                            "Data",
                            "Keys",
                            "Search",
                            "Indexes",
                            "Cluster",
                            "Partitions",
                            "Activity",
                            "Slowest requests",
                            "Backups",
                            "Backup",
                            "Access",
                            "Roles")
                    .forEach((view, heading) -> {
                        PageBrowser.go(page, view);
                        assertThat(page.getByRole(
                                        AriaRole.HEADING,
                                        new Page.GetByRoleOptions()
                                                .setName(heading)
                                                .setExact(true)))
                                .isVisible();
                        assertThat(page.evaluate("document.documentElement.scrollWidth"))
                                .as(view)
                                .isEqualTo(390);
                    });
            PageBrowser.go(page, "Backups");
            assertThat(page.locator("main")).containsText("No backup is running");
            page.route("**/ui/api/backup*", Route::abort);
            assertThat(page.locator("main")).containsText("Stale: as of");
        }
        assertThat(foreign).isEmpty();
        assertThat(errors).isEmpty();
    }

    @Test
    void aSearchIsPagedAndLeadsToAKeyByKeyboard() throws IOException {
        try (RedisConnection redis = new RedisConnection(cluster.redisPort("w1"));
                Page page = browser.open(cluster, ColorScheme.LIGHT, "search")) {
            Locator indexes = PageBrowser.card(page, "Indexes");
            assertThat(indexes).containsText("Database 0 spans all partitions");
            PageBrowser.database(page).selectOption("6");
            assertThat(indexes).containsText("Database 6 has no indexes");
            redis.call("SELECT", "6");
            for (int number = 1; number <= 25; number++) {
                redis.call("HSET", "item:" + number, "n", Integer.toString(number), "note", "<b>" + number);
            }
            redis.call("FT.CREATE", "items", "SCHEMA", "n", "NUMERIC");
            assertThat(indexes).containsText(Pattern.compile("items.*25.*0 keys\\s*Ready"));

            Locator search = PageBrowser.card(page, "Search");
            PageBrowser.button(search, "Next").click();
            assertThat(search).containsText("25 results; showing 21 to 25");
            for (var step : List.of(
                    List.of("@n:[", "Syntax error"),
                    List.of("@n:[0 0]", "No keys match"),
                    List.of("@n:[7 7]", "note <b>7"))) {
                PageBrowser.field(search, "Query").fill(step.getFirst());
                page.keyboard().press("Enter");
                assertThat(search).containsText(step.getLast());
            }
            PageBrowser.link(search, "item:7").press("Enter");
            assertThat(PageBrowser.card(page, "Key")).containsText("<b>7");
            redis.call("FT.DROPINDEX", "items", "DD");
        }
    }

    @Test
    void aSearchSuggestsFieldsThatAQueryAcceptsAndKeepsNumbers() throws IOException {
        try (RedisConnection redis = new RedisConnection(cluster.redisPort("w1"))) {
            redis.call("SELECT", "7");
            redis.call("JSON.SET", "book", "$", "{\"title\":\"dune\",\"id\":9007199254740993,\"constructor\":[1.0]}");
            redis.call("FT.CREATE", "books", "ON", "JSON", "SCHEMA", "$.title", "TEXT");
        }
        try (Page page = browser.open(cluster, ColorScheme.LIGHT, "search?db=7&q=none")) {
            Locator search = PageBrowser.card(page, "Search");
            assertThat(search).containsText("No keys match");
            PageBrowser.field(search, "Query")
                    .fill(search.locator(".promise code").textContent() + ":dune");
            page.keyboard().press("Enter");
            assertThat(search).containsText("1 result");
            assertThat(search).containsText("id 9007199254740993 constructor [1.0]");
        }
    }

    @Test
    void anUnsavedEditOutlastsItsSession() {
        try (SecuredCluster _ = new SecuredCluster(cluster, browser);
                Page page = browser.open(cluster, ColorScheme.LIGHT, "data?key=outlasting")) {
            page.getByText("Sign in").click();
            signIn(page, "root", SecuredCluster.PASSWORD);
            Locator key = PageBrowser.card(page, "Key");
            PageBrowser.button(key, "Create").click();
            PageBrowser.field(key, "Value").fill("mine");
            PageBrowser.answer(page, false, () -> page.getByText("Sign out").click());

            AtomicBoolean isBack = new AtomicBoolean();
            page.route("**/ui/api/**", route -> {
                isBack.compareAndSet(false, route.request().url().endsWith("/sign-in"));
                if (isBack.get()) {
                    route.resume();
                } else {
                    route.fulfill(new Route.FulfillOptions().setStatus(401));
                }
            });
            assertThat(page.getByText("Your session has ended.")).isVisible();
            assertThat(key).isHidden();
            signIn(page, "root", SecuredCluster.PASSWORD);
            assertThat(PageBrowser.field(key, "Value")).hasValue("mine");
            PageBrowser.button(key, "Save").click();
            assertThat(key).containsText("Saved.");
        }
    }

    @Test
    void aSignedInUserSeesTheClusterAndCanSignOut() {
        try (SecuredCluster _ = new SecuredCluster(cluster, browser);
                Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            page.getByText("Sign in").click();
            assertThat(page.getByLabel("Username")).isFocused();
            signIn(page, "root", "wrong");
            assertThat(page.getByRole(AriaRole.ALERT)).containsText("Invalid user name, password or token");
            assertThat(page.getByLabel("Password")).isFocused();
            signIn(page, "root", SecuredCluster.PASSWORD);
            PageBrowser.write(page, "signed-in", "x");
            assertThat(PageBrowser.card(page, "Workers")).isVisible();
            PageBrowser.go(page, "Cluster");
            assertThat(PageBrowser.card(page, "Redis")).containsText("redis://");
            PageBrowser.go(page, "Access");
            assertThat(PageBrowser.card(page, "Users")).containsText("ann");
            assertThat(PageBrowser.card(page, "Roles")).containsText("read:app/");
            page.getByText("Sign out").click();
            assertThat(page.getByText("Sign in")).isVisible();
        }
    }

    @Test
    void aUserWithOneReadablePrefixIsLimitedToItUntilTheSessionEnds() {
        try (SecuredCluster secured = new SecuredCluster(cluster, browser);
                Page page = browser.open(cluster, ColorScheme.DARK)) {
            secured.send("PUT", "/ui/api/kv/app%2F1", "{\"value\":\"mine\"}");
            page.getByText("Sign in").click();
            signIn(page, "ann", SecuredCluster.PASSWORD);
            assertThat(page.getByText("You can read keys with prefix app/ in database 0."))
                    .isVisible();
            assertThat(page.getByLabel("Views").getByRole(AriaRole.LINK))
                    .hasText(new String[] {"Overview", "Data", "Search"});
            assertThat(PageBrowser.card(page, "Workers")).isHidden();
            PageBrowser.go(page, "Data");
            Locator keys = PageBrowser.card(page, "Keys");
            PageBrowser.link(keys, "1").click();
            assertThat(PageBrowser.card(page, "Key")).containsText("mine");
            assertThat(page.getByText(Pattern.compile("Edit|Delete"))).hasCount(0);
            PageBrowser.field(keys, "Prefix").fill("signed");
            assertThat(keys).containsText("The roles of ann do not allow this.");
            PageBrowser.go(page, "Overview");
            PageBrowser.go(page, "Data");

            Locator watch = PageBrowser.card(page, "Watch");
            PageBrowser.button(watch, "Start").click();
            assertThat(watch).containsText("Watching keys with prefix app/");
            List<String> watches = new ArrayList<>();
            page.route("**/ui/api/watch*", route -> {
                watches.add(route.request().url());
                route.fulfill(new Route.FulfillOptions().setStatus(401));
            });
            page.route("**/ui/api/whoami", route -> route.fulfill(new Route.FulfillOptions().setStatus(401)));
            secured.send("DELETE", "/admin/users/ann", "");
            assertThat(page.getByRole(AriaRole.ALERT)).hasText("Your session has ended. Sign in again.");
            assertThat(page.getByLabel("Password")).isFocused();
            assertThat(watches).hasSizeLessThan(2);
        }
    }
}
