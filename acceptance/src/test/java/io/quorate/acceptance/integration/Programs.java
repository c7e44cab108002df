package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.Quorate;
import io.quorate.api.Bytes;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.ListingEndedException;
import io.quorate.client.QuorateClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The programs that a test starts. Each writes its output to a file and is killed when the test ends. */
final class Programs implements AutoCloseable {
    static final String QUORATE = System.getProperty("quorate.dist") + "/bin/quorate";
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    final Path directory = Quorate.freshDirectory("programs");
    private final List<Process> started = new CopyOnWriteArrayList<>();

    Process start(String name, Map<String, String> environment, List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve(name + ".txt").toFile()));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("QUORATE_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        builder.environment().putAll(environment);
        Process process = builder.start();
        started.add(process);
        return process;
    }

    /** Splits a command line, replacing {@code quorate} with the distribution's launcher. */
    static List<String> words(String line) {
        return Stream.of(line.split(" "))
                .map(word -> word.equals("quorate") ? QUORATE : word)
                .toList();
    }

    /** Runs a command that must succeed, and returns its output. */
    String run(List<String> command) throws IOException {
        String name = "run-" + started.size();
        Process process = start(name, Map.of(), command);
        assertThat(process.onExit()).succeedsWithin(TIMEOUT);
        assertThat(process.exitValue()).as(() -> command + ": " + printed(name)).isZero();
        return printed(name);
    }

    String printed(String name) {
        try {
            return Files.readString(directory.resolve(name + ".txt"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String get(String url) throws IOException {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    static JsonNode json(String url) throws IOException {
        return new JsonMapper().readTree(get(url));
    }

    /** Repeats the check while an assertion fails or a server is unavailable. Other exceptions fail the test. */
    static void eventually(org.awaitility.core.ThrowingRunnable check) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptionsMatching(failure -> failure instanceof IOException
                        || failure.getCause() instanceof IOException
                        || failure instanceof ListingEndedException)
                .untilAsserted(check);
    }

    static void awaitHealthy(String controller) {
        eventually(() -> assertThat(
                        json(controller + "/partitions").path("summary").toString())
                .containsPattern("\"partitions\":[1-9]")
                .contains("\"underReplicated\":0,\"leaderless\":0,\"moving\":0"));
    }

    /** All keys with their values and expiries. */
    static Map<Bytes, List<?>> content(QuorateClient client) {
        return client.list(ListOptions.of(Bytes.EMPTY).withValues().pageSize(10_000)).stream()
                .collect(Collectors.toMap(
                        ListedKey::key, each -> List.of(each.value().orElseThrow(), each.expiresMillis())));
    }

    @Override
    public void close() {
        for (Process process : started) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().onExit().join();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
