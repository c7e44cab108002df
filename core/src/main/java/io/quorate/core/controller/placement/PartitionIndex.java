package io.quorate.core.controller.placement;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.Move;
import io.quorate.core.controller.state.PartitionState;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Indexes the committed partitions by worker and by status, so that handling an event needs no full scan. */
public final class PartitionIndex {
    private static final class WorkerLoad {
        final BitSet partitions = new BitSet();
        int replicas;
        int preferredLeaders;
        int repairs;
        int balances;
    }

    private final Map<Integer, PartitionState> indexed = new TreeMap<>();
    private final Map<String, WorkerLoad> loads = new LinkedHashMap<>();
    /** The partitions whose current term is not established. */
    public final BitSet unestablished = new BitSet();

    public final BitSet repairs = new BitSet();
    /** The partitions with a rebalancing move. */
    public final BitSet balances = new BitSet();

    public PartitionIndex(ClusterState state) {
        state.partitions().values().forEach(this::update);
    }

    public void update(PartitionState state) {
        PartitionState before = indexed.put(state.partition(), state);
        if (before != null) {
            count(before, -1);
        }
        count(state, 1);
        int partition = state.partition();
        unestablished.set(partition, !state.established());
        repairs.set(partition, isMove(state, Move.Kind.REPAIR));
        balances.set(partition, isMove(state, Move.Kind.BALANCE));
    }

    private static boolean isMove(PartitionState state, Move.Kind kind) {
        return state.move().filter(move -> move.kind() == kind).isPresent();
    }

    private void count(PartitionState state, int delta) {
        for (Member member : state.allMembers()) {
            load(member.worker()).partitions.set(state.partition(), delta > 0);
            load(member.worker()).repairs += isMove(state, Move.Kind.REPAIR) ? delta : 0;
            load(member.worker()).balances += isMove(state, Move.Kind.BALANCE) ? delta : 0;
        }
        Configuration target = state.targetConfiguration();
        for (Member member : target.members()) {
            load(member.worker()).replicas += delta;
        }
        load(target.members().getFirst().worker()).preferredLeaders += delta;
    }

    private WorkerLoad load(String worker) {
        return loads.computeIfAbsent(worker, id -> new WorkerLoad());
    }

    /** Returns the partitions in which the worker has any role. */
    public BitSet of(String worker) {
        return load(worker).partitions;
    }

    /** Returns the worker's replica count after the current moves. */
    int replicas(String worker) {
        return load(worker).replicas;
    }

    /** Returns the number of repairs in which the worker has a role. */
    int repairs(String worker) {
        return load(worker).repairs;
    }

    /** Returns the number of rebalancing moves in which the worker has a role. */
    int balances(String worker) {
        return load(worker).balances;
    }

    public int preferredLeaders(String worker) {
        return load(worker).preferredLeaders;
    }
}
