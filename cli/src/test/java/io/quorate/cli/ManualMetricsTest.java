package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.port.BackupService;
import io.quorate.core.port.ControllerService;
import io.quorate.server.telemetry.Telemetry;
import io.quorate.server.wiring.controller.ControllerMeters;
import io.quorate.server.wiring.controller.ControllerMetrics;
import io.quorate.server.wiring.worker.WorkerMeters;
import io.quorate.server.wiring.worker.WorkerStats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ManualMetricsTest {
    private static final Pattern METRIC = Pattern.compile("quorate_[a-z_]+");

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
            List.of());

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
        try (Telemetry telemetry = new Telemetry(new Software("1.2.3", 1))) {
            new ControllerMeters(telemetry.registry())
                    .update(new ControllerMetrics(
                            true,
                            4,
                            4,
                            64,
                            0,
                            0,
                            0,
                            1,
                            1,
                            0,
                            ControllerService.Maintenance.NONE,
                            BackupService.Status.NONE,
                            List.of(DEGRADED)));
            WorkerMeters.bind(telemetry, () -> WorkerStats.NONE);
            telemetry.certificate(Instant::now);
            telemetry.open(() -> true);
            telemetry.recordRequest("/kv", "GET", 200, 1);
            telemetry.recordCommand("GET", "OK", 1);

            assertThat(metrics(telemetry.scrape())).containsAll(metrics(manual()));
        }
    }
}
