package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.cluster.Prerequisites;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.harness.RedisConnection;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The training run, and the nodes that compile ahead with its cache (ADR 94). */
@Tag("extended")
class AotCacheIT {
    private static final String NO_CACHE = "No usable AOT cache";
    private static final Pattern COMPILED_CLASS = Pattern.compile("io\\.quorate\\.[a-z.]+(\\w+)::");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "worker --id w1 --data-dir w1 --controller http://127.0.0.1:%d --address http://127.0.0.1:%d",
                "up --processes --workers 1 --replicas 1 --write-quorum 1 --data data --port %d"
            })
    void aWorkerWithoutClientsCompilesTheCodeOfRedisCommands(String command) throws IOException {
        int port = PortBlock.free();
        try (Programs programs = new Programs()) {
            programs.start(
                    "server",
                    Map.of("QUORATE_JAVA_OPTS", "-Xlog:jit+compilation=debug:file=%p.jit"),
                    Programs.words("quorate " + command.formatted(port, port + 1)));

            Programs.eventually(() -> assertThat(compiledClasses(programs.directory))
                    .as(programs.printed("server"))
                    .contains("CommandDispatcher", "RedisBatchLog", "Interpreter"));
        }
    }

    @Test
    void aNodeWarmsUpWithoutATraceInItsDataOrStatistics() throws IOException {
        int port = PortBlock.free();
        try (Programs programs = new Programs()) {
            programs.start(
                    "server",
                    Map.of("QUORATE_JAVA_OPTS", ""),
                    Programs.words(
                            "quorate serve --data-dir data --port %d --redis-port %d".formatted(port, port + 2)));

            Programs.eventually(() -> assertThat(programs.printed("server")).contains("Warmed up"));

            try (RedisConnection connection = new RedisConnection(port + 2)) {
                assertThat(connection.call("INFO", "everything"))
                        .contains("keyspace_hits:0\r", "keyspace_misses:0\r", "number_of_cached_scripts:0\r")
                        .doesNotContain("cmdstat_hset", ":keys=");
            }
            assertThat(programs.printed("server")).doesNotContain("WARN");
        }
    }

    @Test
    void theTrainingIgnoresTheSettingsOfANodeAndWorksInAPathWithSpaces() throws IOException {
        try (Programs programs = new Programs()) {
            Path home = programs.directory.resolve("with space");
            programs.run(List.of("cp", "-R", System.getProperty("quorate.dist"), home.toString()));
            Files.writeString(home.resolve("lib/quorate.aot"), "of another version");
            assertThat(startupLog(programs, home, "before")).contains(NO_CACHE);

            // The temporary cluster has too few workers for these settings.
            programs.run(List.of("env", "REPLICAS=5", "WRITE_QUORUM=5", home + "/bin/rehearse"));

            assertThat(home.resolve("lib")).isDirectoryNotContaining("glob:**/rehearsal.*");
            assertThat(startupLog(programs, home, "after")).doesNotContain(NO_CACHE);
        }
    }

    /** An image is built on one machine and runs on others. */
    @Test
    void theCacheWorksOnAnOlderProcessor() throws IOException {
        Prerequisites.require(
                System.getProperty("os.arch").equals("amd64") && Files.exists(Path.of("/usr/bin/qemu-x86_64")),
                "An older processor is emulated on x86-64 with qemu-user.");
        try (Programs programs = new Programs()) {
            Path java =
                    Files.createDirectories(programs.directory.resolve("bin")).resolve("java");
            Files.writeString(
                    java,
                    "#!/bin/sh\nexec qemu-x86_64 -cpu Nehalem '%s/bin/java' \"$@\"\n"
                            .formatted(System.getProperty("java.home")));
            Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));

            Quorate.Ended ended = Quorate.run(
                    Map.of("JAVA_HOME", programs.directory.toString(), "QUORATE_JAVA_OPTS", "-XX:AOTMode=on"),
                    List.of("--version"));

            assertThat(ended.output()).startsWith("quorate ");
        }
    }

    private static String startupLog(Programs programs, Path home, String name) throws IOException {
        int port = PortBlock.free();
        programs.start(
                name,
                Map.of("ID", name, "DATA_DIR", name),
                List.of(
                        home + "/bin/quorate",
                        "worker",
                        "--controller=http://127.0.0.1:" + port,
                        "--address=http://127.0.0.1:" + (port + 1)));
        Programs.eventually(() -> assertThat(programs.printed(name)).contains("is listening on"));
        return programs.printed(name);
    }

    private static Set<String> compiledClasses(Path directory) throws IOException {
        Set<String> names = new HashSet<>();
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(directory, "*.jit")) {
            for (Path log : logs) {
                COMPILED_CLASS.matcher(Files.readString(log)).results().forEach(match -> names.add(match.group(1)));
            }
        }
        return names;
    }
}
