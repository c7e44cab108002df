package io.quorate.acceptance.torture.cluster;

import io.quorate.acceptance.torture.machine.Loopback;
import io.quorate.acceptance.torture.machine.Namespaces;
import io.quorate.acceptance.torture.machine.Network;
import io.quorate.acceptance.torture.machine.RunTag;
import io.quorate.acceptance.torture.machine.SlowSyncs;
import io.quorate.acceptance.torture.machine.SmallDisk;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The machine resources of a run: the network, the small disk and the processes. {@link #close} releases them all. */
public final class TortureEnvironment implements AutoCloseable {
    private final Map<FaultType, String> unsupportedFaults = new LinkedHashMap<>();
    private final Network network;
    private final Optional<SmallDisk> smallDisk;
    private final TorturedCluster cluster;
    private boolean closed;

    public TortureEnvironment(RunPlan plan, Consumer<String> onUnexpectedExit) {
        RunTag tag = RunTag.ofThisProcess();
        this.network = this.<Network>setUp(plan, FaultType.CUT, () -> Namespaces.create(tag, RunPlan.NODES))
                .or(() -> setUp(plan, FaultType.PACKET_LOSS, () -> Namespaces.create(tag, RunPlan.NODES)))
                .orElseGet(Loopback::new);
        require(plan, FaultType.SLOW_DISK, SlowSyncs::requireSupport);
        require(plan, FaultType.PACKET_LOSS, () -> {
            network.losePackets("w1", List.of("w2"), 1);
            network.heal();
        });
        this.smallDisk = setUp(plan, FaultType.FILL_DISK, () -> SmallDisk.mount(tag, TorturedCluster.smallDisk(plan)));
        this.cluster = new TorturedCluster(plan, network, smallDisk.isPresent(), onUnexpectedExit);
    }

    private void require(RunPlan plan, FaultType type, Runnable check) {
        var _ = setUp(plan, type, () -> {
            check.run();
            return true;
        });
    }

    /** Creates the resource that a fault type needs, unless the type is disabled or this machine does not support it. */
    private <T> Optional<T> setUp(RunPlan plan, FaultType type, Supplier<T> resource) {
        try {
            return plan.faults().contains(type) ? Optional.of(resource.get()) : Optional.empty();
        } catch (IllegalStateException unsupported) {
            unsupportedFaults.putIfAbsent(type, String.valueOf(unsupported.getMessage()));
            return Optional.empty();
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
