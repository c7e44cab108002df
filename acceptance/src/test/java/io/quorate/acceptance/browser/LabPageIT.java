package io.quorate.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ReducedMotion;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.simulation.lab.BadLinkException;
import io.quorate.simulation.lab.Click;
import io.quorate.simulation.lab.LabLink;
import io.quorate.simulation.lab.Lesson;
import io.quorate.simulation.lab.Playback;
import io.quorate.simulation.lab.Stop;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the lab in a real browser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LabPageIT {
    /** The node to click, the menu item to choose, and the text that both panes then show. */
    private static final String CLICKS = """
      client | Write | a=1 at w1
      client | Add 100 | add 100 at w1
      w2 | Read here | read a at w2
      client | Keep writing and reading | write a=2
      client | Stop writing and reading | write a=2
      client | Watch | watch
      w2 | Back up the disk | backed up
      w4 | Kill | w4 down
      w4 | Start | w4 spare
      w4 | Cut the power | w4 down
      w3 | Pause | paused, 0 queued
      w3 | Resume | w3 resumes
      w3 | Restart | w3 restarts
      w1 | Fill the disk | disk full
      w1 | Slow the disk | disk full, disk slow
      w1 | Repair the disk | has free space again
      w2 | Restore backup | restarts from the backup
      w4 | Lose the disk | w4 spare
      w1.w2 | Cut w2 → w1 | w2↛w1
      w1.w2 | Cut both ways | ✕
      w1.w2 | Repair | works again
      w3.c1 | Slow down | slow
      c1 | Cut all links | ✕✕✕✕
      c1 | Repair all links | work again
      c1 | Kill | controller down
      c1 | Start | The controller starts
      """;

    private final RunningLab lab = new RunningLab("");
    private final PageBrowser browser = new PageBrowser();
    private final List<String> errors = new ArrayList<>();
    private final Page page = browser.blank();

    @BeforeEach
    void reset() {
        errors.clear();
        page.setViewportSize(1_280, 720);
        page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.NO_PREFERENCE));
    }

    @BeforeAll
    void listen() {
        page.onPageError(errors::add);
        page.onRequest(request -> {
            if (!request.url().matches("(http://localhost|file|data):.*")) {
                errors.add(request.url());
            }
        });
    }

    @AfterEach
    void nothingFailedOrCameFromOutside() {

        assertThat(errors).isEmpty();
    }

    @AfterAll
    void close() {
        browser.close();
        lab.close();
    }

    private void press(String name) {
        PageBrowser.button(page.locator("body"), name).click();
    }

    /** Returns the kind of the click. */
    private String click(String target, String choice) {
        page.locator("[data-node='%s'], [data-line='%s']".formatted(target, target))
                .first()
                .click();
        Locator button = PageBrowser.button(page.getByRole(AriaRole.DIALOG), choice);
        String kind = requireNonNull(button.getAttribute("value")).replaceAll("\\..*", "");
        button.click();
        RunningLab.settle(page);
        return kind;
    }

    private void verdictsAre(String quorate, String beside) {
        assertThat(page.locator(".verdict")).containsText(new String[] {quorate, beside});
    }

    static Stream<String> lessons() {
        return Lesson.all().stream().map(Lesson::name);
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void aLessonWaitsAtEachStopAndEndsWithItsVerdicts(String name) throws BadLinkException {
        lab.show(page, "#lesson=" + name);
        page.getByLabel("Speed").selectOption("10");
        assertThat(page.locator(".verdict").last()).containsText("✓");
        Locator guide = page.locator(".guide.waits");
        String praise = "";
        for (Stop stop : Playback.of(new LabLink("lesson=" + name)).stops()) {
            guide.getByText(praise + stop.text()).waitFor();
            stop.choices().stream()
                    .skip(Math.max(stop.right(), 0))
                    .findFirst()
                    .ifPresent(choice -> PageBrowser.button(guide, choice).click());
            praise = stop.right() < 0 ? "" : "Correct. ";
        }
        verdictsAre("✓", List.of("healing", "transaction", "slow-disk").contains(name) ? "✓" : "✗");
    }

    @Test
    @Tag("extended")
    void everyKindOfClickShowsInBothPanesAndItsLinkReplaysInASecondProcess() {
        lab.show(page, "#seed=3");
        press("Pause");
        List<String> kinds = new ArrayList<>();
        for (String line : CLICKS.lines().toList()) {
            String[] words = line.split(" \\| ", -1);
            if (words[1].equals("Restore backup")) {
                RunningLab.drag(page, 1);
            }
            kinds.add(click(words[0], words[1]));
            assertThat(page.locator(".pane")).containsText(new String[] {words[2], words[2]});
        }
        assertThat(kinds)
                .hasSameElementsAs(Stream.of(Click.Kind.values())
                        .map(Click.Kind::linkName)
                        .filter(name -> !name.contains("replica") && !name.equals("read-z"))
                        .toList());

        String traces = page.locator(".traces").textContent();
        try (RunningLab second = new RunningLab(copy("Copy link"))) {
            second.show(page, "");
            assertThat(page.url()).doesNotStartWith(lab.address);
            assertThat(page.locator(".traces")).hasText(requireNonNull(traces));
            assertThat(page.getByRole(AriaRole.ALERT)).isHidden();
        }
        press("Write");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("The lab is not responding");
    }

    @Test
    void anInjectedBugIsReportedFromTheFirstViolationOnWithTheCallsDrawn() {
        lab.show(page, "#beside=commit-without-quorum&clicks=0.write.w1,100.isolate.w1,6000.write.w2,6100.read.w1");
        RunningLab.drag(page, 1);
        verdictsAre("✓", "✓");

        page.getByLabel("Store to compare with").selectOption("read-without-lease");
        RunningLab.settle(page);

        verdictsAre("✓", "w2 acknowledged a=2, then w1 returned a=1");
        assertThat(page.locator(".calls").last().locator("li"))
                .hasText(new String[] {"write a=1 at w1 → ok", "write a=2 at w2 → ok", "✗ read a at w1 → a=1"});
        RunningLab.drag(page, 0.2);
        verdictsAre("✓", "✓");
    }

    @Test
    void simulateEndsWithALinkThatShowsItsFailure() {
        List<String> lines = Quorate.run(
                        Map.of(), List.of("simulate", "--seed=7", "--plant=commit-without-quorum", "--no-shrink"))
                .lines();

        lab.show(page, lines.getLast().replaceAll("See it: quorate lab '.*(#.*)'", "$1"));

        verdictsAre("All invariants hold", "Invariant violated");
        assertThat(page.locator(".traces")).containsText(lines.getFirst().replaceAll(".*trace (\\w+).*", "$1"));
    }

    @Test
    void aCustomStopIsStoredInTheLinkAndShownAsPlainText() {
        String words = "<img src=x onerror=alert(1)> & 100%, who's next? #2";
        lab.show(page, "#clicks=0.write.w1");
        RunningLab.drag(page, 0.1);
        press("Add a stop here…");
        page.getByLabel("Note or question").fill(words);
        press("Add");
        RunningLab.settle(page);
        String link = copy("Copy from start");
        assertThat(link).doesNotContain("step=");

        lab.show(page, "#" + URI.create(link).getRawFragment());

        page.locator(".guide.waits").getByText(words).waitFor();
        press("Continue");
        page.getByText("1 call checked").first().waitFor();
    }

    private String copy(String button) {
        page.context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
        press(button);
        page.getByText("Copied").waitFor();
        return String.valueOf(page.evaluate("navigator.clipboard.readText()"));
    }

    @Test
    void aLinkAndTheHistoryKeepTheStepAndTheMoment() throws BadLinkException {
        lab.show(page, "#lesson=term");
        page.getByLabel("Speed").selectOption("10");
        Locator step = page.locator(".guide.waits .progress");
        page.locator(".guide.waits button").first().click();
        assertThat(step).containsText("2/");
        String link = URI.create(copy("Copy link")).getRawFragment();
        assertThat(Playback.of(new LabLink(link)).stops())
                .as("quorate lab takes it")
                .isNotEmpty();
        lab.show(page, "#" + link);
        assertThat(step).containsText("2/");

        double millis = RunningLab.drag(page, 0.7);
        assertThat(page).hasURL(Pattern.compile("&at=" + (int) millis));
        page.getByLabel("Lesson").selectOption("lesson=copies");
        assertThat(step).containsText("1/");
        page.goBack();
        assertThat(page.locator("main")).hasAttribute("data-time", Pattern.compile("^" + (int) millis));
        assertThat(page.locator(".clock")).containsText("paused");
    }

    @Test
    void aLinkFromAnotherBuildOrAnInvalidLinkShowsANotice() {
        lab.show(page, "#build=0.1.9-abc&clicks=0.write.w1");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("from build 0.1.9-abc");
        verdictsAre("✓", "✓");

        lab.show(page, "#clicks=0.wri");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("'0.wri' is not a click");
    }

    @Test
    void theLabWorksByKeyboardOnAPhoneWithReducedMotion() {
        page.setViewportSize(360, 740);
        page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
        lab.show(page, "#lesson=lose-a-write");
        page.getByLabel("Timeline").first().press("Home");
        page.keyboard().press("ArrowRight");
        page.getByText("Rule: Append").press("Enter");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("In Raft: Log replication");
        assertThat(page.locator("details .at-work")).containsText("The leader sends entries");
        page.keyboard().press("Escape");
        RunningLab.settle(page);

        Locator worker = page.locator("[data-node=w1]").first();
        worker.press("Enter");
        page.getByRole(AriaRole.DIALOG).waitFor();
        page.keyboard().press("Enter");
        PageBrowser.button(page.locator("dialog"), "Leave the lesson").press("Enter");
        RunningLab.settle(page);

        assertThat(worker).containsText("down");
        assertThat(worker).isFocused();
        assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(360);
    }

    @Test
    void theFirstLessonStartsWithOneMachineAndAsksBeforeItIsLeft() {
        page.setViewportSize(1_366, 768);
        lab.show(page, "");
        assertThat(page.locator(".node:not(.client)")).hasCount(1);
        assertThat(page.locator(".legend")).isInViewport();
        press("Read all");
        press("Stay in the lesson");
        assertThat(page).hasURL(Pattern.compile("lesson=copies"));

        page.getByLabel("Speed").selectOption("0.001");
        press("Write a=1");
        assertThat(page.locator(".guide p")).hasText(Pattern.compile("You chose “Write a=1”. Watch what happens.$"));
        RunningLab.drag(page, 1);
        assertThat(page.locator(".worker")).hasCount(6);
        assertThat(page.locator("main")).not().containsText(Pattern.compile("\\b(term|barrier|lease|controller)"));
    }

    @Test
    void losingEveryDiskShowsThatTheDataIsGoneAndTheStoreUnavailable() {
        lab.show(page, "#clicks=0.write.w1,1000.lose-disk.w1,1000.lose-disk.w2,1000.lose-disk.w3,9000.read.w1");
        assertThat(page.locator(".availability").first()).hasText("Available");
        RunningLab.drag(page, 1);
        verdictsAre("Data lost: a=1 was acknowledged", "✗");
        assertThat(page.locator(".availability").first()).containsText("Unavailable");
        assertThat(page.locator(".controller").first()).containsText("cannot elect a leader");
    }

    @Test
    @Tag("extended")
    void exportedLessonsPlayFromAFile() throws IOException {
        Path directory = Quorate.freshDirectory("lab-export");
        List<String> export = List.of("lab", "--export", directory.toString());
        assertThat(Quorate.run(Map.of(), export).exitCode()).isZero();
        page.navigate(directory.resolve("index.html").toUri() + "#lesson=term");
        page.locator(".guide.waits").getByText("cannot reach").waitFor();
        assertThat(page.locator("[data-node=w1]").first()).isDisabled();
        RunningLab.drag(page, 1);
        verdictsAre("✓", "✗");

        Files.writeString(directory.resolve("index.html"), "the course");
        assertThat(Quorate.run(Map.of(), export).output()).contains("is not an export of the lab");
        assertThat(Files.readString(directory.resolve("index.html"))).isEqualTo("the course");
    }

    @Test
    void aPortInUseIsReportedAndOnlyThePageIsServed() {
        Quorate.Ended refused = Quorate.run(
                Map.of(), List.of("lab", "--port=" + URI.create(lab.address).getPort()));

        assertThat(refused.output()).contains("Cannot listen", "--port");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(page.request().get(lab.address + "io/quorate/cli/commit.txt").status())
                .isEqualTo(404);
    }
}
