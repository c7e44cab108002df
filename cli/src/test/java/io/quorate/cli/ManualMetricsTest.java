package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.port.BackupService;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.ClusterView;
import io.quorate.core.port.ControllerService.ControllerStatus;
import io.quorate.core.port.Survival;
import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.Verdict;
import io.quorate.node.telemetry.Telemetry;
import io.quorate.node.wiring.controller.ControllerMeters;
import io.quorate.node.wiring.controller.ControllerMetrics;
import io.quorate.node.wiring.stats.WorkerMeters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ManualMetricsTest {
    private static final Path MONITORING = Path.of("../docs/monitoring.md");
    private static final Pattern METRIC = Pattern.compile("quorate_[a-z_]+");

    private static final Pattern FAMILY = Pattern.compile("# HELP (quorate_\\w+) (.*)\n# TYPE \\w+ (\\w+)\n(.*)");

    private static final ControllerService.WorkerView DEGRADED = new ControllerService.WorkerView(
            "w1",
            new WorkerAddress("", ""),
            new UUID(1, 1),
            1,
            "",
            ControllerService.WorkerView.Status.UP,
            0,
            0,
            0,
            0,
            0,
            Software.UNKNOWN,
            false,
            Optional.of("slow"),
            true,
            List.of(),
            Optional.empty());

    private static Set<String> metrics(String text) {
        return METRIC.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    private static String manual() throws IOException {
        try (Stream<Path> pages = Files.list(Path.of("../docs"))) {
            StringBuilder all = new StringBuilder();
            for (Path page :
                    pages.filter(each -> each.toString().endsWith(".md")).toList()) {
                all.append(Files.readString(page));
            }
            return all.toString();
        }
    }

    @Test
    void everyMetricOfTheManualIsAnswered() throws IOException {
        assertThat(metrics(scrape())).containsAll(metrics(manual()));
    }

    @Test
    void theReferenceMatchesTheCode() throws IOException {
        String table = FAMILY.matcher(scrape())
                .results()
                .map(family -> "| `%s%s` | %s |\n".formatted(family.group(1), labels(family.group(4)), family.group(2)))
                .sorted()
                .collect(Collectors.joining("", "| Metric | Description |\n|---|---|\n", ""));
        assertThat(table).contains("quorate_workers_up");
        assertThat(Files.readString(MONITORING))
                .withFailMessage("Replace the table in docs/monitoring.md with:%n%n%s", table)
                .endsWith(table);
    }

    @Test
    void theNameOfAMetricShowsItsType() {
        assertThat(FAMILY.matcher(scrape()).results().toList()).isNotEmpty().allSatisfy(family -> {
            String name = family.group(1);
            String other = name.matches(".*_(requests|commands)_seconds") ? "histogram" : "gauge";
            assertThat(family.group(3)).as(name).isEqualTo(name.endsWith("_total") ? "counter" : other);
        });
    }

    private static String labels(String sample) {
        return Pattern.compile("[{,](?!le=)(\\w+)=")
                .matcher(sample)
                .results()
                .map(label -> label.group(1))
                .collect(Collectors.joining(",", "{", "}"))
                .replace("{}", "");
    }

    @Test
    void everyAlertHasItsAdvice() throws IOException {
        assertThat(Files.readString(MONITORING))
                .contains(Pattern.compile("alert: (\\w+)")
                        .matcher(Files.readString(Path.of("../deploy/helm/alerts.yml")))
                        .results()
                        .map(alert -> "| `" + alert.group(1) + "` |")
                        .toList());
    }

    private static String scrape() {
        try (Telemetry telemetry = new Telemetry(new Software("1.2.3", 1))) {
            new ControllerMeters(telemetry.registry)
                    .update(Optional.of(new ControllerMetrics(
                            new ControllerStatus(
                                    "c1",
                                    true,
                                    Optional.of("c1"),
                                    Optional.empty(),
                                    4,
                                    4,
                                    new LinkedHashMap<>(),
                                    Software.UNKNOWN,
                                    1,
                                    new TreeMap<>(),
                                    false),
                            new ClusterView(List.of(), 3, 2, 0, 0, 0, 1),
                            ControllerService.Maintenance.NONE,
                            BackupService.Status.NONE,
                            List.of(DEGRADED),
                            List.of(new AdminApi.Database(
                                    1,
                                    Optional.of(0),
                                    Optional.of(1L),
                                    Optional.of(1L),
                                    1 << 20,
                                    "noeviction",
                                    Optional.of("relaxed"))),
                            List.of(1),
                            Survival.EMPTY,
                            List.of(new Verdict.Finding("down", Verdict.Severity.WARN, "w1 is down", "Start it.")))));
            WorkerMeters.bind(telemetry, Optional::empty);
            telemetry.certificate(Instant::now);
            telemetry.open(() -> true);
            telemetry.snapshots(Instant::now, () -> 0);
            telemetry.recordRequest("/kv", "GET", 200, 1);
            telemetry.recordCommand("GET", "OK", 1);

            return telemetry.scrape();
        }
    }
}
