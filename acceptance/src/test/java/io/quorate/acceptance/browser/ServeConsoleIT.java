package io.quorate.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.cluster.ServedNode;
import io.quorate.node.cluster.Signals.Signal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/** Grows a cluster with a password from one node to four. In each failure, it compares the console with the outcome of writes. */
@Tag("extended")
class ServeConsoleIT {
    private static final String PASSWORD = "console-password";
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String WRITABLE = "All keys can be written.";

    /** Well above a write, and well below the time for which a node retries one. */
    private static final int WRITE_MILLIS = 3_000;

    private final List<ServedNode> nodes = new ArrayList<>();
    private final PageBrowser browser = new PageBrowser();
    private final Page page = browser.blank();
    private final Locator health = page.getByLabel("Health");
    private final Locator banner = page.locator(".banner");
    private final String secret =
            Quorate.run(Map.of(), List.of("secret")).output().strip();

    @AfterEach
    void stop() {
        browser.close();
        nodes.forEach(ServedNode::kill);
    }

    private ServedNode start(String id, String flag) {
        nodes.add(
                ServedNode.serve("--id=" + id, "--secret=" + secret, "--password=" + PASSWORD, "--partitions=8", flag));
        return nodes.getLast().awaitReady();
    }

    private void signIn(ServedNode node) {
        page.navigate(node.address() + "/");
        PageBrowser.signIn(page, "default", PASSWORD);
    }

    private static boolean writes(ServedNode node) {
        try (Jedis redis = new Jedis("127.0.0.1", node.redisPort(), WRITE_MILLIS)) {
            redis.auth(PASSWORD);
            for (int database = 0; database < 8; database++) {
                redis.select(database);
                redis.set("probe", "v");
            }
            return true;
        } catch (JedisException failed) {
            return false;
        }
    }

    private void assertFine(ServedNode node, String survival) {
        assertThat(page.locator(".survival")).containsText(survival);
        assertThat(health).containsText("Everything is fine. " + WRITABLE);
        await().atMost(LIMIT).until(() -> writes(node));
    }

    private void assertOnlyFinding(ServedNode node, String id, String advice) {
        assertThat(health.getByRole(AriaRole.LISTITEM))
                .containsText(new String[] {"Not responding: " + id + ". " + WRITABLE});
        assertThat(health).containsText(advice);
        assertThat(health.getByRole(AriaRole.LISTITEM)).hasCount(1);
        await().atMost(LIMIT).until(() -> writes(node));
    }

    @Test
    void theVerdictAgreesWithWritesAndTheAdviceWorks() {
        ServedNode a = start("a", "--heartbeat-timeout=5");
        String join = "--join=" + a.address();
        signIn(a);
        assertFine(a, "not the loss of its disk");
        a.process().signal(Signal.STOP);
        assertThat(banner).containsText("No key can be written while a is down.");
        assertThat(banner).containsText(Pattern.compile("is [2-9] s old"));
        assertThat(writes(a)).isFalse();
        a.process().signal(Signal.CONT);
        assertFine(a, "not the loss of its disk");

        ServedNode b = start("b", join);
        withTwo(a, b);
        ServedNode c = start("c", join);
        withThree(a, b, c);

        ServedNode d = start("d", join);
        page.navigate(d.address() + "/");
        assertFine(d, "Survives the failure of any one node");
        c.kill();
        assertOnlyFinding(d, "c", "run 'quorate forget c'");
        Quorate.Ended forgotten =
                Quorate.run(Map.of("CONTROLLER", d.address(), "PASSWORD", PASSWORD), List.of("forget", "c"));
        assertThat(forgotten.exitCode()).as(forgotten.output()).isZero();
        assertFine(d, "Survives the failure of any one node");

        b.kill();
        assertOnlyFinding(d, "b", "start a new node with 'quorate serve --join http");
        start("e", join);
        assertFine(d, "Survives the failure of any one node");
    }

    private void withTwo(ServedNode a, ServedNode b) {
        assertFine(a, "Writes need a, and continue if the other node fails.");
        b.kill();
        assertOnlyFinding(a, "b", "Start it again.");
        b.restart().awaitReady();

        page.context().clearCookies();
        signIn(b);
        assertFine(b, "Writes need a");
        assertThat(page.locator(".limits")).hasCount(0);
        a.kill();
        assertThat(banner).containsText("No key can be written while a is down.");
        assertThat(writes(b)).isFalse();
        page.getByText("Sign out").click();
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("This browser is signed out.");
        assertThat(page.context().cookies()).isEmpty();
        a.restart().awaitReady();
        signIn(a);
    }

    private void withThree(ServedNode a, ServedNode b, ServedNode c) {
        assertFine(a, "Survives the failure of any one node");
        await().atMost(LIMIT)
                .pollInSameThread()
                .until(() -> get(b, "/ui/api/events").contains("has a vote"));
        // The standbys copy the events with every point of the charts.
        int points = get(a, "/ui/api/overview").split("atMillis", -1).length;
        await().atMost(LIMIT)
                .pollInSameThread()
                .until(() -> get(a, "/ui/api/overview").split("atMillis", -1).length > points + 1);
        a.kill();
        assertThat(banner).containsText("Other consoles:");
        banner.getByText(":" + b.port()).click();
        assertOnlyFinding(b, "a", "Start it again.");
        assertThat(get(b, "/ui/api/events")).contains("worker c is registered");
        assertThat(get(b, "/ui/api/overview").split("atMillis", -1)).hasSizeGreaterThanOrEqualTo(points);

        c.kill();
        assertThat(banner).containsText("No key can be written.");
        assertThat(banner).containsText("Start them.");
        assertThat(writes(b)).isFalse();
        a.restart();
        c.restart();
        assertFine(b, "Survives the failure of any one node");
    }

    private String get(ServedNode node, String path) {
        return page.request().get(node.address() + path).text();
    }

    @Test
    void twoClustersOnOneHostKeepTheirSessionsAndAnIncidentIsFoundInTheActivity() {
        List<ServedNode> both = List.of(start("one", "--redis-profile=yes"), start("two", "--redis-profile=yes"));
        for (ServedNode node : both) {
            signIn(node);
            assertThat(health).isVisible();
        }
        try (Jedis redis = both.getFirst().redis()) {
            redis.auth(PASSWORD);
            redis.set("big:<b>", "x".repeat(100_000));
            redis.getClient().sendCommand(() -> SafeEncoder.encode("TS.ADD"), "series", "*", "1");
            redis.getClient().getMany(1);
        }
        page.navigate(both.getFirst().address() + "/");

        assertThat(health).containsText("Refused in the last hour, unlike in Redis: TS.ADD.");
        health.getByText("Details").click();
        assertThat(PageBrowser.card(page, "Refused commands")).containsText("not supported");
        Locator largest = PageBrowser.card(page, "Largest keys");
        PageBrowser.button(largest, "Find the largest").click();
        PageBrowser.link(largest, "big:<b>").click();
        page.getByText("Past values").click();
        assertThat(PageBrowser.card(page, "Key")).containsText("none is running");
    }
}
