package io.quorate.node.wiring.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.message.Message;
import io.quorate.node.peer.PeerRole;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkEventsTest {
    @Test
    void aWorkerCannotSendControllerMessages() {
        assertThat(List.of(
                        new Message.Directives(List.of(), RoundId.NONE),
                        new Message.MapChanged(ClusterMap.EMPTY),
                        new Message.HeartbeatAck(1, true),
                        new Message.Controllers(List.of("https://c9:8000"))))
                .allMatch(message -> LinkEvents.maySend(PeerRole.CONTROLLER, message))
                .noneMatch(message -> LinkEvents.maySend(PeerRole.WORKER, message));
        assertThat(LinkEvents.maySend(PeerRole.WORKER, new Message.ReplicationRequests(List.of())))
                .isTrue();
    }
}
