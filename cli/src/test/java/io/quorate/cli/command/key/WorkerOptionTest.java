package io.quorate.cli.command.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Refusal;
import io.quorate.client.routing.Router;
import io.quorate.transfer.admin.RequestFailedException;
import org.junit.jupiter.api.Test;

class WorkerOptionTest {
    private static RequestFailedException advised(String detail) {
        return new WorkerOption().withAdvice(RequestFailedException.notApplied(Refusal.unreached(detail)));
    }

    @Test
    void aControllerIsSuspectedOnlyIfThereIsNoMap() {
        assertThat(advised(Router.NO_MAP + " (no connection).")).hasMessageContaining("--controller");
        assertThat(advised("http://w1:8001 did not respond within 2500 ms"))
                .hasMessageContaining("'quorate status'")
                .hasMessageNotContaining("controller");
    }
}
