package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.redis.ExternalPrograms;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applications that each send 20 numbered jobs or writes per second. A program prints {@code sent N} for an
 * acknowledgement, and {@code done N} when it has run the job, or has read the key {@code NAME:N} back.
 */
final class FailoverClients implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FailoverClients.class);
    private static final int MAX_WRITES = 100_000;

    /** Enough keys to need every node of a cluster. */
    private static final int STREAK = 20;

    /** Celery looks for the tasks that it had prefetched only every 100 s. */
    private static final Duration REDELIVERY_TIMEOUT = Duration.ofMinutes(4);

    private static final class Client {
        final NavigableSet<Integer> sent = new ConcurrentSkipListSet<>();
        final NavigableSet<Integer> done = new ConcurrentSkipListSet<>(Set.of(0));
        final List<String> errors = new CopyOnWriteArrayList<>();
        final AtomicLong doneNanos = new AtomicLong(System.nanoTime());
        final AtomicLong longestPauseNanos = new AtomicLong();

        void printed(String line) {
            if (line.matches("sent \\d+")) {
                sent.add(Integer.valueOf(line.substring(5)));
            } else if (line.matches("done \\d+")) {
                long now = System.nanoTime();
                longestPauseNanos.accumulateAndGet(now - doneNanos.getAndSet(now), Math::max);
                done.add(Integer.valueOf(line.substring(5)));
            } else {
                errors.add(line);
            }
        }

        boolean hasStreakAfter(int number) {
            int last = done.last();
            return last > number + STREAK && done.tailSet(last - STREAK, false).size() >= STREAK;
        }
    }

    private final Map<String, Client> clients = new TreeMap<>();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private volatile boolean isClosed;

    void closeLater(AutoCloseable resource) {
        opened.push(resource);
    }

    void start(String name, String program, List<String> addresses) throws IOException, InterruptedException {
        Client client = clients.computeIfAbsent(name, _ -> new Client());
        List<String> arguments = program.endsWith(".cjs")
                ? Stream.concat(Stream.of(name), addresses.stream()).toList()
                : addresses;
        Process process = ExternalPrograms.program(program, arguments)
                .redirectErrorStream(true)
                .start();
        closeLater(() -> {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.toHandle().destroyForcibly();
        });
        Thread.ofPlatform()
                .daemon()
                .start(() -> process.inputReader(StandardCharsets.UTF_8).lines().forEach(client::printed));
    }

    void start(String name, BiConsumer<String, String> set, Function<String, ?> get) {
        Client client = clients.computeIfAbsent(name, _ -> new Client());
        Thread.ofPlatform().daemon().start(() -> {
            for (int number = 1; number <= MAX_WRITES && !isClosed; number++) {
                try {
                    set.accept(name + ":" + number, Integer.toString(number));
                    client.printed("sent " + number);
                    client.printed("done " + get.apply(name + ":" + number));
                } catch (RuntimeException failure) {
                    client.printed("error " + failure);
                }
                LockSupport.parkNanos(50_000_000);
            }
        });
    }

    /** Returns the clients that have not completed a series of new jobs or writes since this call, with their last output. */
    Supplier<Map<String, List<String>>> stalled() {
        Map<String, Integer> before = new HashMap<>();
        clients.forEach((name, client) -> before.put(name, client.sent.isEmpty() ? 0 : client.sent.last()));
        return () -> clients.entrySet().stream()
                .filter(each -> !each.getValue().hasStreakAfter(before.getOrDefault(each.getKey(), 0)))
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        each -> List.copyOf(each.getValue().errors).reversed().stream()
                                .limit(5)
                                .toList()));
    }

    /** Waits until all clients work, and logs their longest pauses since the previous call. */
    void awaitProgress(String after) {
        var stalled = stalled();
        Programs.eventually(
                () -> assertThat(stalled.get()).as("stalled after %s", after).isEmpty());
        Map<String, Long> pauses = new TreeMap<>();
        clients.forEach((name, client) -> pauses.put(name, client.longestPauseNanos.getAndSet(0) / 1_000_000));
        LOG.warn("Longest pauses in ms, {}: {}", after, pauses);
    }

    void awaitJobs(String... names) {
        for (String name : names) {
            Client client = Objects.requireNonNull(clients.get(name));
            List<Integer> sent = List.copyOf(client.sent);
            await().atMost(REDELIVERY_TIMEOUT)
                    .untilAsserted(() -> assertThat(sent)
                            .filteredOn(job -> !client.done.contains(job))
                            .as("lost jobs of %s", name)
                            .isEmpty());
        }
    }

    void checkWrites(UnaryOperator<String> get, String... names) {
        for (String name : names) {
            assertThat(List.copyOf(Objects.requireNonNull(clients.get(name)).sent))
                    .isNotEmpty()
                    .filteredOn(number -> !number.toString().equals(get.apply(name + ":" + number)))
                    .as("lost writes of %s", name)
                    .isEmpty();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        clients.forEach((name, client) -> LOG.warn(
                "{}: {} acknowledged, of which {} are not done; errors: {}",
                name,
                client.sent.size(),
                client.sent.stream()
                        .filter(number -> !client.done.contains(number))
                        .count(),
                client.errors.stream()
                        .filter(line -> line.startsWith("error "))
                        .collect(Collectors.groupingBy(line -> line.replaceAll("\\d+", "N"), Collectors.counting()))));
        opened.forEach(resource -> assertThatCode(resource::close).doesNotThrowAnyException());
    }
}
