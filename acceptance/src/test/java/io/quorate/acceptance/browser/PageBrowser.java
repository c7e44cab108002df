package io.quorate.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.NetworkLock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A browser, with the common user actions on the web console. */
final class PageBrowser implements AutoCloseable {
    private static final List<String> CHROMIUM_FLAGS = List.of(
            "--no-sandbox",
            "--disable-gpu",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--no-first-run");

    /** Playwright's default of 5 s is less than a page needs to load, or to refresh, on a busy machine. */
    private static final double ASSERTION_TIMEOUT_MILLIS = 90_000;

    private final NetworkLock network = NetworkLock.toBrowse();
    private final Playwright playwright =
            Playwright.create(new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    private final Browser browser;

    PageBrowser() {
        PlaywrightAssertions.setDefaultAssertionTimeout(ASSERTION_TIMEOUT_MILLIS);
        String chromium = Optional.ofNullable(System.getenv("CHROMIUM")).orElse("/usr/bin/chromium");
        browser = playwright
                .chromium()
                .launch(new BrowserType.LaunchOptions()
                        .setExecutablePath(Path.of(chromium))
                        .setArgs(CHROMIUM_FLAGS));
    }

    Page blank() {
        Page page = browser.newPage();
        page.setDefaultTimeout(ASSERTION_TIMEOUT_MILLIS);
        return page;
    }

    /** Opens the console that the cluster's first controller serves. */
    Page open(ClusterUnderTest cluster, ColorScheme scheme) {
        return open(cluster, scheme, "");
    }

    /** @param view what follows {@code #/} in its URL */
    Page open(ClusterUnderTest cluster, ColorScheme scheme, String view) {
        Page page = browser.newPage(new Browser.NewPageOptions().setColorScheme(scheme));
        page.setDefaultTimeout(ASSERTION_TIMEOUT_MILLIS);
        page.navigate(cluster.address("c1") + "/#/" + view);
        return page;
    }

    /** Returns the section with this heading. */
    static Locator card(Page page, String title) {
        return page.locator("section")
                .filter(new Locator.FilterOptions()
                        .setHas(page.getByRole(
                                AriaRole.HEADING,
                                new Page.GetByRoleOptions().setName(title).setExact(true))));
    }

    static Locator field(Locator card, String label) {
        return card.getByLabel(label, new Locator.GetByLabelOptions().setExact(true));
    }

    static Locator button(Locator card, String name) {
        return card.getByRole(
                AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name).setExact(true));
    }

    static Locator link(Locator within, String name) {
        return within.getByRole(
                AriaRole.LINK, new Locator.GetByRoleOptions().setName(name).setExact(true));
    }

    /** Follows the link to a view. */
    static void go(Page page, String view) {
        link(page.locator("header"), view).click();
    }

    static Locator database(Page page) {
        return field(page.locator("header"), "Database");
    }

    static void signIn(Page page, String name, String password) {
        page.getByLabel("Username").fill(name);
        page.getByLabel("Password").fill(password);
        page.keyboard().press("Enter");
    }

    /** Performs an action that makes the page ask a question, and gives this answer. Returns the question. */
    static String answer(Page page, boolean confirms, Runnable action) {
        List<String> questions = new ArrayList<>();
        page.onceDialog(dialog -> {
            if (confirms) {
                dialog.accept();
            } else {
                dialog.dismiss();
            }
            questions.add(dialog.message());
        });
        action.run();
        page.waitForCondition(() -> !questions.isEmpty());
        return questions.getFirst();
    }

    static void write(Page page, String key, String value) {
        Locator card = card(page, "Write a key");
        field(card, "Key").fill(key);
        field(card, "Value").fill(value);
        button(card, "Write").click();
        assertThat(card).containsText("of 3 replicas (quorum 2)");
    }

    @Override
    public void close() {
        browser.close();
        playwright.close();
        network.close();
    }
}
