package io.quorate.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.Quorate;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
        cluster = ClusterUnderTest.up("web-page");
        browser = new PageBrowser();
    }

    @AfterAll
    void close() {
        browser.close();
        cluster.close();
    }

    @Test
    void aKeyIsWrittenAndReadBackFromAReplica() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            PageBrowser.write(page, "page-key", "page-value");
            Locator card = PageBrowser.card(page, "Read a key");
            PageBrowser.field(card, "Key").fill("page-key");
            PageBrowser.button(card, "Read").click();
            assertThat(card).containsText("page-value");
            assertThat(card).containsText("Served by");
            assertThat(card).containsText(Pattern.compile("leader|follower"));
            assertThat(card).containsText("local");
        }
    }

    @Test
    void theReplicasOfAKeyAreAboveTheFoldAndEachIsRead() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            PageBrowser.write(page, "copied", "thrice");
            page.navigate(page.url());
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
        try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            assertThat(PageBrowser.card(page, "Events")).containsText("w1 is elected in");
        }
        assertThat(Quorate.run(Map.of(), List.of("events", "--controller", cluster.address("c1")))
                        .output())
                .contains("worker w4 is registered", "w1 is elected in");
    }

    @Test
    void allWorkersAndPartitionsAreShown() {
        try (Page page = browser.open(cluster, ColorScheme.DARK)) {
            Locator workers = PageBrowser.card(page, "Workers");
            for (String worker : cluster.workers()) {
                assertThat(workers.getByRole(
                                AriaRole.ROWHEADER,
                                new Locator.GetByRoleOptions().setName(worker).setExact(true)))
                        .isVisible();
            }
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
            try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
                assertThat(PageBrowser.card(page, "Redis").locator("tbody tr:first-child > *"))
                        .hasText(new String[] {"w1", url, "1", "0", "0", "2"});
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

    /**
     * Returns the colour, headline and condition shown after the partition has been in its state for the given time.
     */
    private static String headline(Page page, String partition, int lastedMillis, String worker) {
        return page.evaluate("""
            async () => {
              const { conditionsOf, headlineOf } = await import("/ui/cluster.js");
              const summary = { workersRegistered: 4, partitions: 1, replicas: 3, writeQuorum: 2 };
              const cluster = { summary, workers: [{ id: "w1", status: "%s", clockSkewMillis: 0 }], partitions: [%s] };
              const before = conditionsOf(cluster, { since: [] }, 5000);
              const { counts } = conditionsOf(cluster, before, 5000 + %d);
              const { tone, text } = headlineOf({ ...cluster, counts });
              return `${tone}: ${text}; ${Object.entries(counts).find(([, count]) => count > 0)[0]}`;
            }\
            """.formatted(worker, partition, lastedMillis)).toString();
    }

    @Test
    void onlyAHealthyClusterIsGreenAndOnlyUnwritablePartitionsAreRed() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            String whole = partition("healthy", 1, 1, 1);
            assertThat(headline(page, whole, 0, "up")).isEqualTo("good: All 1 partition healthy; healthy");
            assertThat(headline(page, whole, 0, "down")).isEqualTo("warn: w1 is down; healthy");
            assertThat(headline(page, partition("moving", 1, 1, 1), 9_000, "up"))
                    .isEqualTo("busy: Reconfiguring 1 partition; changing");
            assertThat(headline(page, partition("electing", 1, 1, 1), 1_000, "up"))
                    .isEqualTo("busy: Reconfiguring 1 partition; changing");
            assertThat(headline(page, partition("electing", 1, 1, 1), 2_000, "up"))
                    .isEqualTo("bad: 1 partition not writable; unwritable");
            assertThat(headline(page, partition("moving", 1, 1, 0), 2_000, "down"))
                    .isEqualTo("warn: 1 partition under-replicated; under");
            assertThat(headline(page, partition("under-replicated", 1, 0, 0), 2_000, "up"))
                    .isEqualTo("bad: 1 partition not writable; unwritable");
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
            assertThat(page.locator(".figures").boundingBox().y).isLessThan(200);
        }
    }

    @Test
    void withoutItsControllerTheConsoleSaysThatWorkersKeepServing() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            assertThat(PageBrowser.card(page, "Workers")).isVisible();
            page.route("**/ui/api/cluster", Route::abort);
            assertThat(page.getByRole(AriaRole.ALERT)).containsText("Workers keep serving");
        }
    }

    @Test
    void unhealthyPartitionsAreListedWithTheirReason() {
        String stuck = cluster.get("c1", "/ui/api/cluster")
                .body()
                .replace("\"healthy\",\"\"", "\"stuck\",\"an election needs w2\"");
        try (Page page = browser.blank()) {
            page.route(
                    "**/ui/api/cluster",
                    route -> route.fulfill(new Route.FulfillOptions()
                            .setContentType("application/json")
                            .setBody(stuck)));
            page.navigate(cluster.address("c1") + "/");
            assertThat(PageBrowser.card(page, "Replication"))
                    .containsText(Pattern.compile("Partitions \\d+, [\\d, ]+ and \\d+ more: an election needs w2"));
        }
    }

    @Test
    void aWrittenKeyIsListedAndFound() {
        try (Page page = browser.open(cluster, ColorScheme.LIGHT)) {
            PageBrowser.write(page, "listed-key", "x");
            assertThat(PageBrowser.button(PageBrowser.card(page, "Keys"), "listed-key"))
                    .isVisible();
        }
    }

    @Test
    void nothingIsLoadedFromAnotherHostAndNothingFails() {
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
            assertThat(PageBrowser.card(page, "Workers")).isVisible();
        }
        assertThat(foreign).isEmpty();
        assertThat(errors).isEmpty();
    }

    private static void signIn(Page page, String name, String password) {
        page.getByLabel("Username").fill(name);
        page.getByLabel("Password").fill(password);
        page.keyboard().press("Enter");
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
            assertThat(PageBrowser.card(page, "Redis")).containsText("redis://");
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
            Locator keys = PageBrowser.card(page, "Keys");
            PageBrowser.button(keys, "app/1").click();
            assertThat(PageBrowser.card(page, "Read a key")).containsText("mine");
            assertThat(page.getByText("You can read keys with prefix app/.")).isVisible();
            assertThat(PageBrowser.card(page, "Workers")).isHidden();
            assertThat(PageBrowser.card(page, "Redis")).isHidden();
            PageBrowser.field(keys, "Prefix").fill("signed");
            assertThat(keys).containsText("The roles of ann do not allow this.");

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
