package io.quorate.acceptance.browser;

import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.WaitForSelectorState;
import io.quorate.acceptance.cluster.Quorate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A running {@code quorate lab} process. */
final class RunningLab implements AutoCloseable {
    private static final Pattern OPEN = Pattern.compile("running at (\\S+)\n");

    final String address;
    private final Process process;

    /** @param link empty for none */
    RunningLab(String link) {
        Path output = Quorate.freshDirectory("lab").resolve("output.txt");
        process = Quorate.start(output, Map.of(), List.of("lab", "--port=0", "--no-browser", link));
        address = await().atMost(Duration.ofSeconds(60))
                .until(() -> OPEN.matcher(Files.readString(output)).results().findFirst(), Optional::isPresent)
                .orElseThrow()
                .group(1);
    }

    /** Opens the lab's address with this suffix, and waits until the run is loaded. */
    void show(Page page, String ending) {
        page.navigate("about:blank");
        page.navigate(address + ending);
        settle(page);
    }

    static void settle(Page page) {
        page.locator("main[aria-busy=false]:not(:has(~ dialog))")
                .waitFor(new Locator.WaitForOptions()
                        .setState(WaitForSelectorState.ATTACHED)
                        .setTimeout(90_000));
    }

    /** Drags the timeline to this fraction of the run, and returns the time in milliseconds. */
    static double drag(Page page, double share) {
        return Double.parseDouble(String.valueOf(page.evaluate("""
        share => {
          const slider = document.querySelector(".time-line input");
          slider.value = share * slider.max;
          slider.dispatchEvent(new Event("input"));
          return document.querySelector("main").dataset.time;
        }""", share)));
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
