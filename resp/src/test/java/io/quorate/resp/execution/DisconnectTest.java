package io.quorate.resp.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DisconnectTest {
    private boolean isOpen = true;
    private long nanos;
    private final Disconnect disconnect = new Disconnect(() -> isOpen, () -> nanos);

    private void pass(long millis) {
        nanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private void closeAfter(long millis) {
        long activeNanos = nanos;
        pass(millis);
        isOpen = false;
        disconnect.closed(activeNanos);
    }

    @Test
    void aConnectedClientMayWaitAndBeRefused() {
        pass(60_000);
        assertThat(disconnect.refused()).isFalse();
        assertThat(disconnect.isAbandoned()).isFalse();
    }

    @Test
    void aClientThatHasWaitedBeforeClosingHasGivenUp() {
        closeAfter(300);
        assertThat(disconnect.isAbandoned()).isTrue();
    }

    @Test
    void aClientThatClosesItsSendingSideAtOnceMayWaitAndBeRefused() {
        disconnect.inputClosed(false, nanos);
        pass(60_000);
        assertThat(disconnect.refused()).isFalse();
    }

    @Test
    void aClientThatMayHaveTimedOutIsNotRetried() {
        disconnect.inputClosed(true, nanos);
        disconnect.written();
        assertThat(disconnect.isAbandoned()).isFalse();
        assertThat(disconnect.refused()).isTrue();
    }

    @Test
    void commandsRunAfterTheCloseUntilOneStalls() {
        closeAfter(1);
        for (int replies = 0; replies < 5; replies++) {
            pass(900);
            disconnect.progressed();
        }
        assertThat(disconnect.isAbandoned()).isFalse();
        pass(1_100);
        disconnect.progressed();
        assertThat(disconnect.isAbandoned()).isTrue();
    }
}
