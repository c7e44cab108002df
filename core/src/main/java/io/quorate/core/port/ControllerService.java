package io.quorate.core.port;

import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.SalvageRecord;
import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** What a controller's front end asks of it. Calls and answers are made on the controller's event loop. */
public interface ControllerService {
    /** Handles a heartbeat. */
    void heartbeat(Heartbeat heartbeat, Consumer<HeartbeatResponse> callback);

    /** The map, with everything decided so far. */
    ClusterMap map();

    /** Every registered worker, by id. */
    List<WorkerView> workers();

    /** Every partition, and sums over all of them. */
    ClusterView partitions();

    /** What happened lately, the oldest first. For the active controller. */
    List<ClusterEvent> events();

    /** How far the partitions have adopted the cluster's settings. */
    SettingsProgress settingsProgress();

    /**
     * Changes a setting of the cluster. The answer is empty once that is decided, otherwise it is the reason against
     * it.
     */
    void configure(SettingChange change, Consumer<Optional<String>> callback);

    /**
     * Forgets workers that are gone for good. The answer is empty once that is decided, otherwise it is the reason
     * against it.
     */
    void forget(List<String> workers, Consumer<Optional<String>> callback);

    /**
     * Has workers give their replicas away before they leave; answered in the same way.
     *
     * @param leave false if they are to stay after all
     */
    void drain(List<String> workers, boolean leave, Consumer<Optional<String>> callback);

    /** What would follow from a change. For the active controller. */
    ChangePlan plan(ChangePlan.Change question);

    /** What a salvage would give up now. For the active controller. */
    SalvagePlan salvagePlan();

    /** Gives up the workers that the plan names; answered like a setting. */
    void salvage(List<String> gone, Consumer<Optional<String>> callback);

    Maintenance maintenance();

    /**
     * What people have set going.
     *
     * @param draining workers that are to leave, and are still needed
     * @param drained workers that can be stopped
     * @param awaitsSalvage whether this controller has outlived its group and only listens
     * @param rollbacks the salvages that may have lost writes and the last restore; mirrors store and compare the texts
     * @param warnings what will not change until a person acts, each with its way out
     */
    record Maintenance(
            List<String> draining,
            List<String> drained,
            boolean awaitsSalvage,
            List<SalvageRecord> salvages,
            List<String> rollbacks,
            List<String> warnings) {
        /** Nothing was. */
        public static final Maintenance NONE =
                new Maintenance(List.of(), List.of(), false, List.of(), List.of(), List.of());
    }

    /** Who may do what. */
    AccessRules access();

    /**
     * Changes the rules. The answer is empty once that is decided, otherwise it is the reason against it.
     *
     * @param change makes the next rules of those of the moment
     */
    void access(UnaryOperator<AccessRules> change, Consumer<Optional<String>> callback);

    /** Makes the hash under which a password is kept, which takes a moment. */
    void hash(String password, Consumer<String> callback);

    /** Makes a token that there has not been. */
    NewToken newToken();

    /**
     * A token for somebody.
     *
     * @param id by which people speak of it
     * @param secret what is shown in place of a password; nobody keeps it but who gets it
     * @param hash under which it is kept
     */
    record NewToken(String id, String secret, String hash) {
        /** Keeps the secret out of logs. */
        @Override
        public String toString() {
            return "token " + id;
        }
    }

    ControllerStatus status();

    /** A change of the cluster's settings; an empty member leaves its setting as it is. */
    record SettingChange(Optional<Integer> replicas, Optional<Integer> writeQuorum) {}

    /**
     * How far the partitions have adopted the cluster's settings.
     *
     * @param inForce the settings that partitions have
     * @param behind how many partitions have not adopted the latest settings yet
     * @param waitsFor what has to happen before any of those can, as a text for people; empty if one can already
     */
    record SettingsProgress(List<InForce> inForce, int behind, String waitsFor) {
        /** Settings, and how many partitions have them. */
        public record InForce(int replicas, int writeQuorum, int partitions) {}
    }

    /** A worker as the controller sees it. */
    record WorkerView(
            String worker,
            WorkerAddress address,
            UUID disk,
            long incarnation,
            String zone,
            Status status,
            long lastHeartbeatMillisAgo,
            double phi,
            long clockSkewMillis,
            int leads,
            int holds,
            Software software,
            boolean diskLow) {
        /** What the controller thinks of a worker. */
        public enum Status {
            /** Its heartbeats arrive. */
            UP,
            /** It is probably gone, so its leaderships are moved away. */
            SUSPECTED,
            /** It has been silent for HEARTBEAT_TIMEOUT, so its replicas are replaced. */
            DOWN,
            /** It said that it is about to stop. */
            DRAINING
        }
    }

    /** All partitions, and how many of them are not as they should be. */
    record ClusterView(
            List<PartitionView> partitions,
            int replicas,
            int writeQuorum,
            int underReplicated,
            int leaderless,
            int moving,
            long mapVersion) {}

    /**
     * One partition.
     *
     * @param leader the elected leader's worker; empty while there is none
     * @param state {@code healthy}, {@code electing}, {@code under-replicated}, {@code moving} or {@code stuck}
     * @param detail a sentence if the partition is not healthy, otherwise empty
     */
    record PartitionView(
            int partition,
            long term,
            Optional<String> leader,
            boolean established,
            List<ReplicaView> replicas,
            List<ReplicaView> learners,
            String state,
            String detail) {}

    /**
     * One replica of a partition.
     *
     * @param lag how many entries it is behind the leader; -1 if that is not known
     * @param healthy whether its worker is up and it follows or leads in the current term
     * @param snapshotPercent progress of a snapshot transfer; -1 if there is none
     */
    record ReplicaView(String worker, long commitIndex, long lag, boolean healthy, int snapshotPercent) {}

    /**
     * The status of a controller.
     *
     * @param active whether this controller is the one that decides
     * @param activeController the HTTP address of the one that does, if it is known
     * @param checks by name, whether each holds
     * @param software what the controller runs
     * @param clusterLevel the {@link io.quorate.core.cluster.FeatureLevel} of the cluster
     * @param controllers what each controller runs, by id, as far as this one has asked
     * @param open whether nobody has to sign in, though other machines reach a process of the cluster
     */
    record ControllerStatus(
            String controller,
            boolean active,
            Optional<String> activeController,
            Optional<UUID> cluster,
            int workersUp,
            int workersRegistered,
            java.util.SequencedMap<String, Boolean> checks,
            Software software,
            int clusterLevel,
            SortedMap<String, Software> controllers,
            boolean open) {
        /** Whether every check holds. */
        public boolean ready() {
            return checks.values().stream().allMatch(holds -> holds);
        }
    }
}
