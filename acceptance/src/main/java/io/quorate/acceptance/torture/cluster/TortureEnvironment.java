package io.quorate.acceptance.torture.cluster;

import io.quorate.acceptance.harness.SystemCommand;
import io.quorate.acceptance.torture.machine.Loopback;
import io.quorate.acceptance.torture.machine.Namespaces;
import io.quorate.acceptance.torture.machine.Network;
import io.quorate.acceptance.torture.machine.RunTag;
import io.quorate.acceptance.torture.machine.SmallDisk;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The machine resources of a run: the network, the small disk and the processes. {@link #close} releases them all. */
public final class TortureEnvironment implements AutoCloseable {
    private final Map<FaultType, String> unsupportedFaults = new LinkedHashMap<>();
    private final TorturedCluster cluster;
    private Network network = new Loopback();
    private Optional<SmallDisk> smallDisk = Optional.empty();
    private boolean closed;

    public TortureEnvironment(RunPlan plan, Violations violations) {
        RunTag tag = RunTag.ofThisProcess();
        setUp(plan, FaultType.CUT, () -> network = Namespaces.create(tag, RunPlan.NODES));
        setUp(plan, FaultType.PACKET_LOSS, () -> {
            network = network instanceof Loopback ? Namespaces.create(tag, RunPlan.NODES) : network;
            network.losePackets("w1", List.of("w2"), 1);
            network.heal();
        });
        for (FaultType type : List.of(FaultType.SLOW_DISK, FaultType.POWER_LOSS, FaultType.POWER_LOSS_ALL)) {
            setUp(plan, type, () -> SystemCommand.requireRoot("tracing a process", "strace"));
        }
        setUp(
                plan,
                FaultType.FILL_DISK,
                () -> smallDisk = Optional.of(SmallDisk.mount(tag, TorturedCluster.smallDisk(plan))));
        this.cluster = new TorturedCluster(plan, network, smallDisk.isPresent(), violations);
    }

    /** Prepares what a fault type needs, unless the type is disabled or this machine does not support it. */
    private void setUp(RunPlan plan, FaultType type, Runnable preparation) {
        try {
            if (plan.faults().contains(type)) {
                preparation.run();
            }
        } catch (IllegalStateException unsupported) {
            unsupportedFaults.put(type, String.valueOf(unsupported.getMessage()));
        }
    }

    /** Returns the fault types that this machine does not support, with the reasons. */
    public Map<FaultType, String> unsupportedFaults() {
        return Map.copyOf(unsupportedFaults);
    }

    public Network network() {
        return network;
    }

    public Optional<SmallDisk> smallDisk() {
        return smallDisk;
    }

    public TorturedCluster cluster() {
        return cluster;
    }

    /** Undoes every fault that may still be active. */
    public void heal() {
        network.heal();
        smallDisk.ifPresent(SmallDisk::free);
        cluster.nodes().forEach(NodeUnderTest::resume);
        cluster.startAll();
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            cluster.close();
            smallDisk.ifPresent(SmallDisk::close);
            network.close();
        }
    }
}
