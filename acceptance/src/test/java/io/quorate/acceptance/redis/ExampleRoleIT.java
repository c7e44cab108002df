package io.quorate.acceptance.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Quorate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Creates the role and the user of {@code docs/security.md} under {@code quorate up --secure}, and uses its URL. */
@Tag("extended")
class ExampleRoleIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String PASSWORD = "the-password-of-app";
    private static final Path DIRECTORY = Quorate.freshDirectory("example-role");
    private static final Path DATA = DIRECTORY.resolve("quorate-data");
    private static final Path OUTPUT = DIRECTORY.resolve("up.txt");
    private static final int PORT = PortBlock.free();
    private static final Process UP = Quorate.start(
            OUTPUT,
            Map.of(),
            List.of(
                    "up",
                    "--secure",
                    "--workers=3",
                    "--partitions=4",
                    "--redeliver=1",
                    "--sentinel-port=" + (PORT + 201),
                    "--sentinel-masters=jobs=1",
                    "--sentinel-user=watcher",
                    "--port=" + PORT,
                    "--data=" + DATA));

    @BeforeAll
    static void followTheManual() throws IOException {
        await("a secure cluster")
                .atMost(TIMEOUT)
                .until(() -> Files.readString(OUTPUT).contains("CA certificate"));
        Path password = Files.writeString(DIRECTORY.resolve("password"), PASSWORD);
        succeed(inManual("quorate (role set jobs [^`\n]*)").replace("'", ""));
        succeed(inManual("quorate (user set app [^#\n]*)"), "--password-file=" + password);
    }

    @AfterAll
    static void end() {
        UP.destroyForcibly().onExit().join();
    }

    private static String inManual(String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(Path.of("../docs/security.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static void succeed(String command, String... more) {
        List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
        arguments.addAll(List.of(more));
        arguments.add("--data=" + DATA);
        Quorate.Ended ended = Quorate.run(Map.of(), arguments);
        assertThat(ended.exitCode()).as(ended.output()).isZero();
    }

    private static String url(int worker) throws IOException {
        return inManual("`(rediss://app:[^`]*)`")
                .replace("PASSWORD", PASSWORD)
                .replace(":6379", ":" + (PORT - 1_000 + worker))
                .replace("/path/to", DATA.toString());
    }

    @Test
    void rqFindsItsMasterOverTlsWithSeparateSentinelCredentials() throws Exception {
        Path password = Files.writeString(DIRECTORY.resolve("other"), "another-password");
        succeed("role set sentinel monitor");
        succeed("user set watcher --role sentinel", "--password-file=" + password);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(ExternalPrograms.execute(
                                new ProcessBuilder(
                                        "redis-cli",
                                        "--tls",
                                        "--cacert",
                                        DATA + "/ca.crt",
                                        "-p",
                                        "" + (PORT + 201),
                                        "-a",
                                        "another-password",
                                        "ping"),
                                TIMEOUT))
                        .contains("PONG"));

        ExternalPrograms.run(
                "rq_sentinel.py", List.of("" + (PORT + 201), DATA + "/ca.crt", "another-password", PASSWORD));
    }

    @Test
    void aUserOfSomeKeysExportsTheirIndex() throws Exception {
        Path credentials = Files.writeString(
                Files.createTempFile(DIRECTORY, "shop", ""), "user=shop\npassword=" + PASSWORD + "\n");
        Path file = DIRECTORY.resolve("shop.ndjson");
        succeed("role set shop write-db:1:book:");
        succeed("user set shop --role shop", "--password-file=" + DIRECTORY.resolve("password"));
        String create =
                "redis-cli --tls --cacert %s/ca.crt -p %d --user shop -a %s -n 1 FT.CREATE books PREFIX 1 book: SCHEMA t TAG"
                        .formatted(DATA, PORT - 999, PASSWORD);
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(ExternalPrograms.execute(new ProcessBuilder(create.split(" ")), TIMEOUT))
                                .contains("OK"));

        succeed("export --db 1 --prefix book:", file.toString(), "--credentials=" + credentials);

        assertThat(file).content().contains("{\"db\":1,\"indexesBase64\"");
    }

    @Test
    void celeryRunsItsTasks() throws Exception {
        ExternalPrograms.run("celery_tasks.py", List.of(url(1), url(2)));
    }
}
