package io.quorate.acceptance.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.client.Codec;
import io.quorate.client.ListOptions;
import io.quorate.client.QuorateClient;
import io.quorate.client.TypedClient;
import io.quorate.client.lock.DistributedLock;
import io.quorate.client.lock.Election;
import io.quorate.client.lock.Lease;
import io.quorate.client.transaction.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Transactions, locks, elections and the recipes of the manual, on one shared cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
class RecipesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int THREADS = 4;

    private final ClusterUnderTest cluster = ClusterUnderTest.inOneProcess("recipes", "--workers=3", "--partitions=4");
    private final QuorateClient client = QuorateClient.builder()
            .address(cluster.address("c1"))
            .deadline(Duration.ofSeconds(30))
            .maxAttempts(10_000)
            .build();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    @AfterAll
    void stop() {
        threads.shutdownNow();
        client.close();
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({"java, ''", "bash, sh -e", "python, python3", "js, node"})
    void theRecipesPrintWhatTheManualShows(String language, String interpreter, @TempDir Path directory)
            throws IOException {
        client.list(ListOptions.of(""))
                .forEach(each -> client.delete(each.key()).orThrow());
        String program = String.join("", Examples.blocks("recipes.md", language))
                .replace("http://127.0.0.1:8001", cluster.address("w1"));
        List<String> command = new ArrayList<>();
        if (interpreter.isEmpty()) {
            Examples.compile(directory, List.of(Examples.source("Recipes", program)));
            command.addAll(List.of(System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1"));
            command.addAll(List.of("-cp", directory + ":" + Examples.CLASS_PATH, "Recipes"));
        } else {
            command.addAll(List.of(interpreter.split(" ")));
            command.add(
                    Files.writeString(directory.resolve("recipes.mjs"), program).toString());
        }
        Path output = directory.resolve("output.txt");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.onExit()).succeedsWithin(TIMEOUT);
            assertThat(Files.readString(output).replaceAll("token \\d+-\\d+", "token 1-2"))
                    .isNotEmpty()
                    .isEqualTo(String.join("", Examples.blocks("recipes.md", "text")));
            assertThat(process.exitValue()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void concurrentTransactionsNeverOverdrawAndLoseNoUpdate() {
        client.put("payer", "30").orThrow();
        List<Future<Long>> payers = Stream.generate(() -> threads.submit(() -> IntStream.range(0, 10)
                        .filter(_ -> client.transact(RecipesIT::pay).orThrow())
                        .count()))
                .limit(THREADS)
                .toList();

        assertThat(payers.stream().mapToLong(RecipesIT::result).sum()).isEqualTo(30);
        assertThat(client.get("payer").text()).contains("0");
        assertThat(client.get("payee").text()).contains("30");
    }

    private static boolean pay(Transaction tx) {
        long balance = tx.get("payer", Codec.LONG).orElseThrow();
        if (balance > 0) {
            tx.put("payer", Codec.LONG, balance - 1);
            tx.update("payee", Codec.LONG, old -> old.orElse(0L) + 1);
        }
        return balance > 0;
    }

    @Test
    void anUpdateKeepsTheTtl() {
        client.put("tags", "a", Duration.ofHours(1)).orThrow();

        assertThat(client.update("tags", old -> old.orElseThrow() + "b").orThrow())
                .isEqualTo("ab");
        assertThat(client.get("tags").orThrow().orElseThrow().timeToLive().orElseThrow())
                .isBetween(Duration.ofMinutes(55), Duration.ofMinutes(61));
    }

    @Test
    void waitersGetALockInTheOrderOfTheirRequests() throws InterruptedException {
        DistributedLock lock = client.lock("fair");
        List<Integer> order = new CopyOnWriteArrayList<>();
        List<Future<Revision>> tokens = new ArrayList<>();
        try (Lease first = lock.acquire()) {
            tokens.add(CompletableFuture.completedFuture(first.token()));
            for (int number : List.of(0, 1, 2)) {
                tokens.add(threads.submit(() -> {
                    try (Lease lease = lock.acquire()) {
                        order.add(number);
                        return lease.token();
                    }
                }));
                awaitQueue("lock/{fair}/", number + 2);
            }
            assertThat(lock.tryAcquire(Duration.ZERO)).isEmpty();
            Future<Lease> interrupted = threads.submit(lock::acquire);
            awaitQueue("lock/{fair}/", 5);
            interrupted.cancel(true);
            awaitQueue("lock/{fair}/", 4);
            assertThat(order).isEmpty();
        }
        assertThat(tokens.stream().map(RecipesIT::result).toList()).isSorted().doesNotHaveDuplicates();
        assertThat(order).containsExactly(0, 1, 2);
    }

    @Test
    void shortLeasesReuseTheirKey() throws InterruptedException {
        Set<Bytes> keys = new HashSet<>();
        for (int i = 0; i < 3; i++) {
            try (var _ = client.lock("busy", Duration.ofHours(1)).acquire()) {
                client.list(ListOptions.of("lock/{busy}/")).forEach(each -> keys.add(each.key()));
            }
        }
        assertThat(keys).hasSize(1);
    }

    /** A client with fixed workers uses no session, whose writes would each have their own revision anyway. */
    @Test
    void simultaneousRequestsGetDifferentTokensAndNeverOverlap() {
        List<Revision> tokens = new CopyOnWriteArrayList<>();
        TypedClient<Long> numbers = client.typed(Codec.LONG);
        try (QuorateClient fixed = QuorateClient.builder()
                .address(cluster.address("w1"))
                .onlyTheseWorkers()
                .deadline(TIMEOUT)
                .build()) {
            Callable<?> increment = () -> {
                try (Lease lease = fixed.lock("rush").acquire()) {
                    tokens.add(lease.token());
                    return numbers.put("rushed", numbers.get("rushed").orElse(0L) + 1)
                            .orThrow();
                }
            };
            Stream.generate(() -> threads.submit(increment)).limit(32).toList().forEach(RecipesIT::result);
        }

        assertThat(tokens).isSorted().doesNotHaveDuplicates();
        assertThat(client.get("rushed").text()).contains("32");
    }

    @Test
    void aLeaderThatCannotRenewLearnsItBeforeItsSuccessorLeads() throws InterruptedException {
        Election election = client.election("vote");
        assertThat(election.leader()).isEmpty();
        Lease first;
        Future<Boolean> overlapped;
        try (QuorateClient failing = QuorateClient.connect(cluster.address("c1"))) {
            first = failing.election("vote", Duration.ofSeconds(3)).campaign("a");
            overlapped = threads.submit(() -> election.campaign("b").isHeld() && first.isHeld());
            await().atMost(TIMEOUT)
                    .until(() -> client.typed(Codec.TEXT)
                            .list("election/{vote}/")
                            .anyMatch(each -> each.getValue().contains("\"a\",\"token\"")));
        }
        Optional<Election.Leader> known = Optional.of(new Election.Leader("a", first.token()));
        assertThat(election.leader()).isEqualTo(known);

        assertThat(election.awaitChange(known).orElseThrow().value()).isEqualTo("b");
        assertThat(result(overlapped)).isFalse();
        assertThat(first.lost()).isCompleted();
        assertThatThrownBy(() -> client.election("{")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void theLockCommandPassesTheTokenAndReturnsTheExitCode() throws InterruptedException {
        Quorate.Ended ended = Quorate.run(
                Map.of("LC_ALL", "C"), lock("job", "--", "sh", "-c", "echo $QUORATE_LOCK_TOKEN $LC_ALL; exit 42"));
        assertThat(ended.exitCode()).isEqualTo(42);
        assertThat(ended.output()).matches("\\d+-\\d+ C\n");

        try (var _ = client.lock("job").tryAcquire(Duration.ZERO).orElseThrow()) {
            assertThat(Quorate.run(Map.of(), lock("job", "--timeout=0", "--", "true"))
                            .exitCode())
                    .isEqualTo(5);
        }
    }

    @ParameterizedTest
    @CsvSource({"loss, 7", "signal, 143", "kill, 137"})
    void theLockCommandStopsTheDescendantsOfItsCommand(String cause, int exitCode, @TempDir Path directory) {
        Path output = directory.resolve("output.txt");
        String script = (cause.equals("loss") ? "trap '' TERM; " : "") + "sleep 1000 & echo started; wait";
        Process process = Quorate.start(output, Map.of(), lock(cause, "--ttl=4s", "--", "sh", "-c", script));
        List<ProcessHandle> descendants = new ArrayList<>();
        try {
            await().atMost(TIMEOUT).until(() -> Files.readString(output).contains("started"));
            process.descendants().forEach(descendants::add);
            Bytes queue = Bytes.utf8("lock/{" + cause + "}/");
            if (cause.equals("loss")) {
                client.deletePrefix(queue, Optional.empty()).orThrow();
            } else if (cause.equals("signal")) {
                process.destroy();
            } else {
                process.destroyForcibly();
            }

            assertThat(process.onExit()).succeedsWithin(TIMEOUT);
            assertThat(process.exitValue()).isEqualTo(exitCode);
            if (!cause.equals("kill")) {
                assertThat(client.count(queue).orThrow()).isZero();
            }
            assertThat(descendants).hasSizeGreaterThanOrEqualTo(2);
            // A zombie has no command.
            await().atMost(TIMEOUT)
                    .until(() -> descendants.stream()
                            .allMatch(each -> each.info().command().isEmpty()));
        } finally {
            process.destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private List<String> lock(String... arguments) {
        return Stream.concat(Stream.of("lock", "--controller=" + cluster.address("c1")), Stream.of(arguments))
                .toList();
    }

    private void awaitQueue(String prefix, long length) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> client.count(prefix).orThrow() == length);
    }

    private static <T> T result(Future<T> future) {
        assertThat(future).succeedsWithin(TIMEOUT);
        return future.resultNow();
    }
}
