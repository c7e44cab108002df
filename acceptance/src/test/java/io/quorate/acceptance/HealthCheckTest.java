package io.quorate.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The image's health check probes the port that the node derives from its settings. */
class HealthCheckTest {
    private static final Pattern CHECK = Pattern.compile("(?s)HEALTHCHECK.*?\\n\\s+CMD (.*?[^\\\\])\\n");

    /** Behaves as BusyBox's wget does, and prints its arguments. A proxy cannot reach the container's loopback address. */
    private static final String WGET = """
        exec 3>&1
        wget() {
            echo "$*" >&3
            case "$*" in *'-Y off'*) ;; *) [ -z "$http_proxy" ] || return 1 ;; esac
            [ -n "$status" ] || return 1
            case "$*" in *-S*) echo "  HTTP/1.1 $status" >&2 ;; esac
            [ "$status" = '200 OK' ]
        }
        """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true | 8000",
                "PORT=8005 ADDRESS=http://worker1:8001 | 8005",
                "ADDRESS=http://worker1:8001 | 8001",
                "ADDRESS=http://worker1:8001/ | 8001",
                "ADDRESS=http://[fd00::7]:8001 | 8001",
                "ID=c2 CONTROLLERS=c1@one:8000:9000,c2@two:8100:9100,c3@three:8200:9200 | 8100",
                "CONTROLLERS=c1@one:8300:9000,c2@two:8100:9100 | 8300",
            })
    void probesTheConfiguredPort(String settings, String port) throws IOException, InterruptedException {
        assertThat(check(settings, "200 OK").printed()).contains("http://127.0.0.1:" + port + "/livez");
    }

    @ParameterizedTest
    @CsvSource({
        "true, 200 OK, 0",
        "http_proxy=http://proxy:3128, 200 OK, 0",
        "true, 400 Bad request, 0",
        "true, 500 Internal Server Error, 1",
        "true, '', 1"
    })
    void aNodeIsHealthyIfItRespondsOrRequiresTls(String settings, String status, int exitCode)
            throws IOException, InterruptedException {
        assertThat(check(settings, status).exitCode()).isEqualTo(exitCode);
    }

    private record Checked(int exitCode, String printed) {}

    /** Runs the check against a node that responds with this status line, or not at all if it is empty. */
    private static Checked check(String settings, String status) throws IOException, InterruptedException {
        Matcher check = CHECK.matcher(Files.readString(Path.of("../Dockerfile")));
        assertThat(check.find()).isTrue();
        String script =
                settings + "\nstatus='" + status + "'\n" + WGET + check.group(1).replace("\\\n", "");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true);
        builder.environment().clear();
        Process shell = builder.start();
        String printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Checked(shell.waitFor(), printed);
    }
}
