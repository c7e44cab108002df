package io.quorate.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The descriptions of connection failures. */
class PeerConnectionTest {
    private static String reason(String message) {
        return PeerConnection.reason(new IOException(message));
    }

    @Test
    void aResetIsReportedAsClosedByThePeer() {
        assertThat(reason("recvAddress(..) failed with error(-104): Connection reset by peer"))
                .isEqualTo(PeerConnection.CLOSED_BY_PEER);
        assertThat(reason("sendAddress(..) failed with error(-32): Broken pipe"))
                .isEqualTo(PeerConnection.CLOSED_BY_PEER);
        assertThat(reason("Connection reset")).isEqualTo(PeerConnection.CLOSED_BY_PEER);
    }

    @Test
    void otherFailuresKeepTheOperatingSystemMessage() {
        assertThat(reason("recvAddress(..) failed with error(-110): Connection timed out"))
                .isEqualTo("Connection timed out");
        assertThat(reason("No route to host: /10.0.0.1:9001")).isEqualTo("No route to host: /10.0.0.1:9001");
    }
}
