package io.quorate.benchmarks.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.benchmarks.stores.FaultTarget;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.node.cluster.ClusterControl;
import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.node.cluster.Signals.Signal;
import io.quorate.platform.failure.CommandFailedException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A controller and three workers, each in a process of its own. */
public final class QuorateFaultTarget implements FaultTarget {
    private static final int WORKERS = 3;
    private static final Duration HEALTHY_TIMEOUT = Duration.ofMinutes(10);
    private static final Bytes DATABASE_1 = Bytes.copyOf("{redis:1}".getBytes(StandardCharsets.US_ASCII));

    private final QuorateStore cluster;
    private final ClusterProbe probe;
    private final ClusterControl control;

    /** Starts the cluster. */
    public QuorateFaultTarget(Workspace workspace) {
        cluster = new QuorateStore(workspace, WORKERS, "--processes");
        probe = new ClusterProbe(cluster.controller());
        control = new ClusterControl(new ClusterDirectory(cluster.data()));
    }

    @Override
    public String description() {
        return "%s: `up --processes --workers %d`".formatted(cluster.version(), WORKERS);
    }

    @Override
    public List<Integer> servers() {
        return IntStream.rangeClosed(1, WORKERS)
                .mapToObj(worker -> cluster.address(worker).getPort())
                .toList();
    }

    @Override
    public List<Integer> sentinels() {
        return List.of();
    }

    @Override
    public Optional<Integer> leader() {
        ClusterStatus status = probe.status();
        Optional<String> leader = status.leader(new Partitioning(Math.max(1, status.partitionCount())).of(DATABASE_1));
        return servers().stream()
                .filter(server -> leader.equals(Optional.of(id(server))))
                .findFirst();
    }

    private String id(int server) {
        return "w" + (servers().indexOf(server) + 1);
    }

    @Override
    public void signal(int server, Signal signal) {
        try {
            switch (signal) {
                case TERM -> control.stop(id(server));
                case KILL -> control.kill(id(server));
                case STOP -> control.pause(id(server));
                case CONT -> control.resume(id(server));
            }
        } catch (CommandFailedException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    @Override
    public void restart(int server) {
        try {
            control.start(id(server));
        } catch (CommandFailedException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    @Override
    public void awaitHealthy() {
        probe.await("healthy", HEALTHY_TIMEOUT, now -> now.isHealthy(WORKERS));
    }

    @Override
    public void close() {
        probe.close();
        cluster.close();
    }
}
