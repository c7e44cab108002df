package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.PortBlock;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker is ready to take over a load that it has never seen (ADR 94). */
@Tag("deployment")
class EagerCompilationIT {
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
