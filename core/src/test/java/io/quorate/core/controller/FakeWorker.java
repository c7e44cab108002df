package io.quorate.core.controller;

import io.quorate.api.Partitioner;
import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.NodeController;
import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.message.Directive;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.HealthReport;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.message.PartitionReport.PeerProgress;
import io.quorate.core.message.PartitionReport.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A worker that executes directives and replicates instantly, so that controller tests need no real replication. */
final class FakeWorker {
    /** A replica's term, last log position and leadership. */
    static final class Replica {
        long term;
        LogPosition last = LogPosition.START;
        List<LogPosition> termEnds = List.of();
        long uncommitted;
        boolean follows;

        Directive.@Nullable Lead leading;

        List<Member> learners = List.of();
        boolean established;
        boolean corrupted;
        boolean isVerifying;

        Replica(long term) {
            this.term = term;
        }
    }

    static final long REPLICA_BYTES = 100_000_000;

    final String id;
    UUID disk;
    long incarnation = 1;
    long sequence;
    long quietMillis;
    Watermark watermark = Watermark.NONE;
    WorkerAddress address;
    Optional<Partitioner> partitioner = Optional.empty();
    Optional<UUID> cluster = Optional.empty();
    Optional<Integer> writeQuorum = Optional.empty();
    Optional<NodeController> controller = Optional.empty();
    String zone = "";
    int loops = 1;
    Software software = new Software("test", FeatureLevel.CURRENT);
    boolean running;

    /** Whether the running worker is partitioned from the controller. */
    boolean cut;

    boolean replicates = true;
    boolean draining;
    boolean diskLow;
    boolean fullWanted = true;
    boolean fullReportDue;
    long replicaBytes = REPLICA_BYTES;
    long mapVersion;
    AccessRules access = AccessRules.NONE;
    long clockAheadMillis;
    long syncMicros = 2_000;
    long loggedBytes;
    List<String> silent = List.of();
    List<String> lossy = List.of();
    final TreeSet<String> unreachable = new TreeSet<>();
    final TreeSet<Integer> stalled = new TreeSet<>();
    final SortedMap<Integer, Replica> replicas = new TreeMap<>();

    FakeWorker(String id, int number) {
        this.id = id;
        this.disk = new UUID(number, 1);
        this.address = new WorkerAddress("http://127.0.0.1:" + (8000 + number), "127.0.0.1:" + (9000 + number));
    }

    Member member() {
        return new Member(id, disk);
    }

    boolean isReachable() {
        return running && !cut;
    }

    void stop() {
        running = false;
        replicas.values().forEach(replica -> {
            replica.leading = null;
            replica.follows = false;
            replica.established = false;
        });
    }

    void start() {
        running = true;
        draining = false;
        incarnation++;
        sequence = 0;
        fullWanted = true;
        unreachable.clear();
        stalled.clear();
    }

    void loseDisk() {
        disk = new UUID(disk.getMostSignificantBits(), disk.getLeastSignificantBits() + 1);
        incarnation = 0;
        cluster = Optional.empty();
        replicas.clear();
    }

    Heartbeat heartbeat(long wallMillis, TestCluster stage) {
        sequence++;
        boolean full = fullWanted || fullReportDue;
        fullReportDue = false;
        return new Heartbeat(
                id,
                cluster,
                disk,
                incarnation,
                address,
                zone,
                draining,
                writeQuorum,
                wallMillis + clockAheadMillis,
                mapVersion,
                quietMillis,
                sequence,
                full,
                reports(stage),
                List.copyOf(unreachable),
                List.copyOf(stalled),
                software,
                0,
                diskLow,
                access.version(),
                watermark,
                loops,
                partitioner,
                Optional.of(health(stage)),
                false,
                Optional.empty(),
                controller);
    }

    private HealthReport health(TestCluster stage) {
        List<HealthReport.PartitionLoad> led = stage.loads.stream()
                .filter(load -> stage.leader(load.partition()).equals(Optional.of(id)))
                .toList();
        return new HealthReport(
                syncMicros,
                loggedBytes,
                silent,
                lossy,
                led.stream().mapToLong(HealthReport.PartitionLoad::commands).sum(),
                led);
    }

    private List<PartitionReport> reports(TestCluster stage) {
        List<PartitionReport> reports = new ArrayList<>();
        replicas.forEach((partition, replica) -> reports.add(new PartitionReport(
                partition,
                replica.term,
                replica.leading != null ? Role.LEADER : replica.follows ? Role.FOLLOWER : Role.FENCED,
                replica.established,
                replica.last,
                replica.termEnds,
                replica.last.index() - replica.uncommitted,
                replica.last.index() - replica.uncommitted,
                replicaBytes,
                replica.corrupted,
                !replica.corrupted && !replica.isVerifying,
                replica.leading == null ? List.of() : peers(partition, replica, replica.leading, stage))));
        return reports;
    }

    private List<PeerProgress> peers(int partition, Replica leader, Directive.Lead leading, TestCluster stage) {
        List<PeerProgress> peers = new ArrayList<>();
        for (Member member : leading.configuration().members()) {
            if (!member.equals(member())) {
                peers.add(progress(partition, leader, member, false, stage));
            }
        }
        leader.learners.forEach(member -> peers.add(progress(partition, leader, member, true, stage)));
        return peers;
    }

    private static PeerProgress progress(
            int partition, Replica leader, Member member, boolean learner, TestCluster stage) {
        Optional<Replica> peer = stage.replica(partition, member);
        boolean equal =
                peer.filter(has -> has.follows && has.last.equals(leader.last)).isPresent();
        return new PeerProgress(member, equal ? leader.last.index() : -1, learner, -1, equal);
    }

    List<DirectiveReply> execute(Directive order) {
        Replica replica = replicas.get(order.partition());
        return switch (order) {
            case Directive.Create create -> {
                if (replica == null && create.disk().equals(member())) {
                    replicas.put(create.partition(), new Replica(create.term()));
                }
                yield List.of();
            }
            case Directive.Drop drop -> {
                if (replica != null && replica.term <= drop.term()) {
                    replicas.remove(drop.partition());
                    fullReportDue = true;
                }
                yield List.of();
            }
            case Directive.Fence fence -> replica == null ? notHeld(fence.partition()) : fence(replica, fence);
            case Directive.Lead lead -> replica == null ? notHeld(lead.partition()) : lead(replica, lead);
            case Directive.SetLearners feed -> {
                if (replica != null && replica.leading != null && replica.term == feed.term()) {
                    replica.learners = feed.learners();
                }
                yield List.of();
            }
        };
    }

    private List<DirectiveReply> notHeld(int partition) {
        return List.of(new DirectiveReply.NotHeld(partition, member()));
    }

    private List<DirectiveReply> fence(Replica replica, Directive.Fence fence) {
        if (fence.term() < replica.term) {
            return List.of(new DirectiveReply.TermTooOld(fence.partition(), replica.term, member()));
        }
        List<DirectiveReply> responses = new ArrayList<>();
        if (fence.term() > replica.term) {
            if (replica.leading != null) {
                responses.add(new DirectiveReply.LeaseReleased(fence.partition(), replica.term, member()));
            }
            replica.term = fence.term();
            replica.leading = null;
            replica.established = false;
            replica.follows = false;
        }
        responses.add(new DirectiveReply.Fenced(fence.partition(), fence.term(), member(), incarnation, replica.last));
        return List.copyOf(responses);
    }

    private List<DirectiveReply> lead(Replica replica, Directive.Lead lead) {
        boolean accepted = lead.incarnation() == incarnation && lead.term() == replica.term && replica.leading == null;
        if (accepted) {
            replica.leading = lead;
            replica.learners = lead.learners();
            replica.last = new LogPosition(lead.term(), replica.last.index() + 1);
        }
        return List.of();
    }

    /** Replicates the leader's log to all reachable peers at once. */
    void replicate(int partition, TestCluster stage) {
        Replica leader = replicas.get(partition);
        if (!running || leader == null || leader.leading == null) {
            return;
        }
        Configuration configuration = leader.leading.configuration();
        int acknowledged = 1;
        for (Member member : configuration.members()) {
            acknowledged += !member.equals(member()) && copy(partition, leader, member, stage) ? 1 : 0;
        }
        leader.learners.forEach(learner -> copy(partition, leader, learner, stage));
        leader.established |= acknowledged >= configuration.writeQuorum();
    }

    private static boolean copy(int partition, Replica leader, Member to, TestCluster stage) {
        Optional<Replica> follower = stage.replica(partition, to).filter(has -> has.term <= leader.term);
        follower.ifPresent(replica -> {
            replica.term = leader.term;
            replica.last = leader.last;
            replica.follows = true;
        });
        return follower.isPresent();
    }
}
