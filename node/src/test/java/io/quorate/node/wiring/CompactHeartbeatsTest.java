package io.quorate.node.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.message.Message;
import io.quorate.core.message.PartitionReport;
import io.quorate.node.peer.PeerIdentity;
import io.quorate.node.peer.PeerRole;
import io.quorate.node.wiring.controller.HeartbeatCache;
import io.quorate.node.wiring.worker.CompactHeartbeats;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A worker without news sends compact heartbeats to a controller that already has its state. */
class CompactHeartbeatsTest {
    private static final UUID CLUSTER = new UUID(1, 2);
    private static final UUID DISK = new UUID(3, 4);
    private static final PartitionReport REPORT = new PartitionReport(
            1, 2, PartitionReport.Role.FOLLOWER, false, LogPosition.START, List.of(), 0, 0, 0, false, false, List.of());

    private final List<Message> toController = new ArrayList<>();
    private final List<Message> toWorker = new ArrayList<>();
    private final List<Heartbeat> received = new ArrayList<>();
    private boolean linked = true;
    private int level = FeatureLevel.OLDEST_PEER;
    private long quietMillis = 1_800;
    private Watermark watermark = Watermark.NONE;
    private HeartbeatResponse response = heardAs(0, false);

    private final CompactHeartbeats worker = new CompactHeartbeats((_, message) -> linked && toController.add(message));
    private final HeartbeatCache controller = new HeartbeatCache(
            (heartbeat, callback) -> {
                received.add(heartbeat);
                callback.accept(response);
            },
            (_, message) -> toWorker.add(message));

    private HeartbeatResponse heardAs(long sequence, boolean fullReportWanted) {
        return new HeartbeatResponse.Accepted(
                CLUSTER,
                sequence,
                fullReportWanted,
                Optional.empty(),
                Optional.empty(),
                level,
                false,
                RedisConfig.NONE);
    }

    private static PeerIdentity identity(long incarnation) {
        return new PeerIdentity(Optional.of(CLUSTER), "w1", PeerRole.WORKER, DISK, incarnation);
    }

    private Heartbeat heartbeat(long sequence, List<PartitionReport> reports) {
        return new Heartbeat(
                "w1",
                Optional.of(CLUSTER),
                DISK,
                5,
                new WorkerAddress("http://127.0.0.1:8001", "127.0.0.1:9001"),
                "",
                false,
                Optional.empty(),
                1_000 + sequence,
                7,
                quietMillis,
                sequence,
                false,
                reports,
                List.of(),
                List.of(),
                Release.SOFTWARE,
                0,
                false,
                0,
                watermark,
                1,
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty());
    }

    /** Completes an HTTP heartbeat and delivers the controller's acknowledgement on the peer link. */
    private void requestAnswered(long sequence) {
        controller.record(heartbeat(sequence, List.of()), heardAs(sequence, false));
        assertThat(worker.acknowledged("c1", (Message.HeartbeatAck) toWorker.removeLast()))
                .isFalse();
    }

    @Test
    void anUpToDateControllerAcceptsCompactHeartbeats() {
        assertThat(worker.send(heartbeat(1, List.of()), 0)).isFalse();
        requestAnswered(1);

        assertThat(worker.send(heartbeat(2, List.of()), 0)).isTrue();
        deliver();

        assertThat(received).containsExactly(heartbeat(2, List.of()));
        assertThat(worker.acknowledged("c1", (Message.HeartbeatAck) toWorker.getLast()))
                .isTrue();
        assertThat(worker.isInFlight()).isFalse();
        assertThat(worker.send(heartbeat(3, List.of()), 0)).isTrue();
    }

    @Test
    void anIdleWorkerReceivesTheMapThatItHasMissed() {
        requestAnswered(1);
        ClusterMap map = new ClusterMap(8, Optional.of(CLUSTER), 1, 1, 1, Map.of(), Map.of());
        response = new HeartbeatResponse.Accepted(
                CLUSTER, 2, false, Optional.of(map), Optional.empty(), level, false, RedisConfig.NONE);

        assertThat(worker.send(heartbeat(2, List.of()), 0)).isTrue();
        deliver();

        assertThat(toWorker).contains(new Message.MapChanged(map));
    }

    private void deliver() {
        controller.received(
                identity(5),
                toController.getLast() instanceof Message.IdleHeartbeat idle
                        ? new Message.BusyHeartbeat(idle, 0)
                        : (Message.BusyHeartbeat) toController.getLast());
    }

    @Test
    void aBusyWorkerReportsItsWatermarkInCompactForm() {

        quietMillis = 0;
        requestAnswered(1);
        watermark = new Watermark(0, 40);

        for (int sequence = 2; sequence <= 3; sequence++) {
            assertThat(worker.send(heartbeat(sequence, List.of()), 0)).isTrue();
            deliver();
            assertThat(received.getLast()).isEqualTo(heartbeat(sequence, List.of()));
        }
        assertThat(worker.hasTimedOut(100 * Now.NANOS_PER_MILLI)).isTrue();
    }

    @Test
    void anOvertakenCompactHeartbeatIsIgnored() {
        requestAnswered(1);
        assertThat(worker.send(heartbeat(2, List.of()), 0)).isTrue();
        requestAnswered(3);

        deliver();

        assertThat(received).isEmpty();
    }

    @Test
    void changesRequireAnHttpHeartbeat() {
        requestAnswered(1);

        assertThat(worker.send(heartbeat(2, List.of(REPORT)), 0)).isFalse();
        assertThat(toController).isEmpty();
    }

    @Test
    void aControllerThatDoesNotKnowTheWorkerRequestsAnHttpHeartbeat() {
        controller.received(identity(5), new Message.BusyHeartbeat(new Message.IdleHeartbeat(9, 0, 7, 1_800), 0));

        assertThat(received).isEmpty();
        assertThat(toWorker).containsExactly(new Message.HeartbeatAck(9, false));
    }

    @Test
    void aNewIncarnationIsNotMistakenForThePreviousOne() {
        requestAnswered(1);

        controller.received(identity(6), new Message.BusyHeartbeat(new Message.IdleHeartbeat(2, 0, 7, 1_800), 0));

        assertThat(received).isEmpty();
        assertThat(toWorker).containsExactly(new Message.HeartbeatAck(2, false));
    }

    @Test
    void aResponseWithContentTriggersAnHttpHeartbeat() {
        requestAnswered(1);
        response = heardAs(2, true);
        assertThat(worker.send(heartbeat(2, List.of()), 0)).isTrue();

        deliver();

        assertThat(worker.acknowledged("c1", (Message.HeartbeatAck) toWorker.getLast()))
                .isTrue();
        assertThat(worker.send(heartbeat(3, List.of()), 0)).isFalse();
    }

    @Test
    void aCompactHeartbeatTimesOutAfterOneSecond() {
        requestAnswered(1);
        assertThat(worker.send(heartbeat(2, List.of()), 0)).isTrue();

        assertThat(worker.hasTimedOut(999 * Now.NANOS_PER_MILLI)).isFalse();
        assertThat(worker.hasTimedOut(1_000 * Now.NANOS_PER_MILLI)).isTrue();
        assertThat(worker.send(heartbeat(3, List.of()), 0)).isFalse();
    }

    @Test
    void withoutALinkTheHeartbeatUsesHttp() {
        requestAnswered(1);
        linked = false;

        assertThat(worker.send(heartbeat(2, List.of()), 0)).isFalse();
        assertThat(worker.isInFlight()).isFalse();
    }

    @Test
    void aNewLevelTriggersAnHttpHeartbeat() {
        requestAnswered(1);
        level = FeatureLevel.CURRENT;
        response = heardAs(2, false);
        assertThat(worker.send(heartbeat(2, List.of()), 0)).isTrue();

        deliver();

        assertThat(toWorker.getLast()).isEqualTo(new Message.HeartbeatAck(2, false));
    }
}
