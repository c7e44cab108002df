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

/** The image's health check asks the port that the process takes from its settings. */
class HealthCheckTest {
    private static final Pattern CHECK = Pattern.compile("(?s)HEALTHCHECK.*?\\n\\s+CMD (.*?[^\\\\])\\n");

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
    void itAsksThePortThatIsTaken(String settings, String port) throws IOException, InterruptedException {
        Matcher check = CHECK.matcher(Files.readString(Path.of("../Dockerfile")));
        assertThat(check.find()).isTrue();
        String script =
                settings + "\nwget() { echo \"$2\"; }\n" + check.group(1).replace("\\\n", "");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true);
        builder.environment().clear();
        Process shell = builder.start();
        String asked = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).isZero();
        assertThat(asked.strip()).isEqualTo("http://127.0.0.1:" + port + "/livez");
    }
}
