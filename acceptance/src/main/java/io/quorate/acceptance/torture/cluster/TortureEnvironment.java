package io.quorate.acceptance.torture.cluster;

import io.quorate.acceptance.torture.machine.Loopback;
import io.quorate.acceptance.torture.machine.Namespaces;
import io.quorate.acceptance.torture.machine.Network;
import io.quorate.acceptance.torture.machine.RunTag;
import io.quorate.acceptance.torture.machine.SmallDisk;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The machine resources of a run: the network, the small disk and the processes. {@link #close} releases them all. */
public final class TortureEnvironment implements AutoCloseable {
    private final Map<FaultType, String> unsupportedFaults = new LinkedHashMap<>();
    private final Network network;
    private final Optional<SmallDisk> smallDisk;
    private final TorturedCluster cluster;
    private boolean closed;

    public TortureEnvironment(RunPlan plan, Consumer<String> onUnexpectedExit) {
        RunTag tag = RunTag.ofThisProcess();
        this.network = network(plan, tag);
        this.smallDisk = smallDisk(plan, tag);
        this.cluster = new TorturedCluster(
                plan, network, smallDisk.map(disk -> onSmallDisk(plan.workerIds())), onUnexpectedExit);
    }

    private Network network(RunPlan plan, RunTag tag) {
        if (plan.faults().contains(FaultType.CUT)) {
            Optional<String> missing = Namespaces.missing();
            if (missing.isPresent()) {
                unsupportedFaults.put(FaultType.CUT, missing.get());
                return new Loopback();
            }
            try {
                return Namespaces.make(
                        tag,
                        Stream.concat(plan.controllerIds().stream(), plan.workerIds().stream())
                                .toList());
            } catch (IllegalStateException refused) {
                unsupportedFaults.put(FaultType.CUT, String.valueOf(refused.getMessage()));
            }
        }
        return new Loopback();
    }

    private Optional<SmallDisk> smallDisk(RunPlan plan, RunTag tag) {
        if (!plan.faults().contains(FaultType.FILL_DISK)) {
            return Optional.empty();
        }
        Optional<String> missing = SmallDisk.missing();
        if (missing.isEmpty()) {
            try {
                return Optional.of(
                        SmallDisk.mount(tag, TorturedCluster.smallDisk(plan, onSmallDisk(plan.workerIds()))));
            } catch (IllegalStateException refused) {
                missing = Optional.of(String.valueOf(refused.getMessage()));
            }
        }
        unsupportedFaults.put(FaultType.FILL_DISK, missing.orElseThrow());
        return Optional.empty();
    }

    /** The worker whose data is on the small disk, if there is one. */
    public static String onSmallDisk(List<String> workers) {
        return workers.getLast();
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
