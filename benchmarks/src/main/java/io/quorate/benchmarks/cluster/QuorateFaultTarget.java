package io.quorate.benchmarks.cluster;

import io.quorate.acceptance.harness.ClusterStatus;
import io.quorate.api.Partitioning;
import io.quorate.benchmarks.stores.FaultTarget;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.core.key.Database;
import io.quorate.node.cluster.ClusterControl;
import io.quorate.node.cluster.Signals.Signal;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A controller and three workers, each in a process of its own. */
public final class QuorateFaultTarget implements FaultTarget {
    private static final int WORKERS = 3;

    private final QuorateStore cluster;
    private final ClusterOperator operator;

    /** Starts the cluster. */
    public QuorateFaultTarget(Workspace workspace) {
        cluster = new QuorateStore(workspace, WORKERS, "--processes");
        operator = new ClusterOperator(cluster);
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
        ClusterStatus status = cluster.view().status();
        int partition = new Partitioning(Math.max(1, status.count("partitions"))).of(new Database(1).prefix());
        String leader = status.leaders().get(partition);
        return servers().stream().filter(server -> id(server).equals(leader)).findFirst();
    }

    private String id(int server) {
        return "w" + (servers().indexOf(server) + 1);
    }

    @Override
    public void signal(int server, Signal signal) {
        switch (signal) {
            case TERM -> operator.run(ClusterControl::stop, id(server));
            case KILL -> operator.run(ClusterControl::kill, id(server));
            case STOP -> operator.run(ClusterControl::pause, id(server));
            case CONT -> operator.run(ClusterControl::resume, id(server));
        }
    }

    @Override
    public void restart(int server) {
        operator.run(ClusterControl::start, id(server));
    }

    @Override
    public void awaitHealthy() {
        operator.awaitHealthy();
    }

    @Override
    public void close() {

        cluster.close();
    }
}
