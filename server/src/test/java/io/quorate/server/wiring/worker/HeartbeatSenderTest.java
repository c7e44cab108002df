package io.quorate.server.wiring.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.message.HeartbeatResponse;
import io.quorate.server.http.outgoing.HeartbeatClient.Reply;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The log messages about failed heartbeats. */
class HeartbeatSenderTest {
    private static String logLine(HeartbeatResponse response) {
        return HeartbeatSender.describeFailure(new Reply.Responded("http://c1:8000", response))
                .orElse("none");
    }

    @Test
    void aControllerThatRespondedIsNotReportedAsUnreachable() {
        assertThat(logLine(new HeartbeatResponse.NotReady("it is being registered")))
                .isEqualTo("the controller at http://c1:8000 has not accepted this worker yet: it is being"
                        + " registered; retrying");
        assertThat(logLine(new HeartbeatResponse.NotActive(Optional.empty()))).startsWith("no controller is active;");
        assertThat(HeartbeatSender.describeFailure(new Reply.NoResponse("http://c1:8000: timeout")))
                .hasValueSatisfying(
                        line -> assertThat(line).startsWith("no controller is reachable (http://c1:8000: timeout)"));
    }
}
