package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.ClientThreads;
import io.quorate.acceptance.harness.Unchecked;
import io.quorate.acceptance.torture.cluster.NodeUnderTest;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.api.Revision;
import io.quorate.platform.threads.Pause;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Runs {@link LockHolder} processes, pauses and kills the one that holds the lock, and checks what they recorded. */
final class LockHolders extends CheckedWorkload {
    private static final List<String> HOLDERS = List.of("h1", "h2", "h3");
    private static final long MAX_FAULT_INTERVAL_MILLIS = 8_000;

    /** A time at which a process considered its lease valid. */
    record Sample(long nanos, Revision token, String holder) {}

    private final List<NodeUnderTest> processes;
    private final ClientThreads faults = new ClientThreads(Thread.ofVirtual());

    LockHolders(TorturedCluster cluster) {
        super(cluster);
        processes = HOLDERS.stream()
                .map(id -> cluster.clientProcess(id, command(id)))
                .toList();
        processes.forEach(NodeUnderTest::start);
        faults.start(() -> injectFaults(new SplittableRandom(cluster.plan.seed)));
    }

    private List<String> command(String id) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx48m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                LockHolder.class.getName(),
                file(id).toString(),
                cluster.secure().map(run -> run.caCertificate().toString()).orElse("")));
        RunPlan.NODES.forEach(node -> command.add(cluster.address(node)));
        return command;
    }

    private Path file(String id) {
        return cluster.plan.directory().resolve(id).resolve("held.txt");
    }

    boolean wasAcquired() {
        return HOLDERS.stream().anyMatch(id -> file(id).toFile().length() > 0);
    }

    /** A pause lasts up to twice the TTL, so some end before the lease expires and some after. */
    private void injectFaults(SplittableRandom random) {
        while (Pause.millis(random.nextLong(LockHolder.TTL.toMillis(), MAX_FAULT_INTERVAL_MILLIS))) {
            NodeUnderTest holder = Collections.max(
                    processes,
                    Comparator.comparingLong(each -> file(each.id()).toFile().lastModified()));
            if (random.nextInt(3) == 0) {
                count("holders killed");
                holder.kill();
                holder.start();
            } else {
                count("holders paused");
                holder.pause();
                Pause.millis(random.nextLong(2 * LockHolder.TTL.toMillis()));
                // An interrupted thread cannot send a signal.
                boolean isStopping = Thread.interrupted();
                holder.resume();
                if (isStopping) {
                    return;
                }
            }
        }
    }

    @Override
    void check() {
        List<Sample> samples = HOLDERS.stream().flatMap(this::samples).toList();
        count("acquired", samples.stream().map(Sample::token).distinct().count());
        overlap(samples).ifPresent(violations::violation);
        violations.require(!samples.isEmpty(), "the lock was never acquired");
    }

    /** In the order of time, each sample must continue the previous lease or have a greater token. */
    static Optional<String> overlap(List<Sample> unordered) {
        List<Sample> samples = unordered.stream()
                .sorted(Comparator.comparingLong(Sample::nanos))
                .toList();
        for (int i = 1; i < samples.size(); i++) {
            Sample before = samples.get(i - 1);
            Sample after = samples.get(i);
            int order = after.token().compareTo(before.token());
            if (order < 0 || (order == 0 && !after.holder().equals(before.holder()))) {
                return Optional.of("lock holders overlap, or a token did not grow: " + after + " follows " + before);
            }
        }
        return Optional.empty();
    }

    private Stream<Sample> samples(String id) {
        List<String> lines = Files.exists(file(id)) ? Unchecked.io(() -> Files.readAllLines(file(id))) : List.of();
        return lines.stream()
                .map(line -> line.split(" ", 2))
                .map(parts -> new Sample(
                        Long.parseLong(parts[0]), Revision.parse(parts[1]).orElseThrow(), id));
    }

    @Override
    public void close() {
        faults.interrupt();
        processes.forEach(NodeUnderTest::kill);
    }
}
