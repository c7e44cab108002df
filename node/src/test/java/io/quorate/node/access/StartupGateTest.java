package io.quorate.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StartupGateTest {
    @Test
    void admitsNoOtherWorkerUntilTheClusterHasThePassword() {
        StartupGate gate = new StartupGate();
        NodeAccess access = new NodeAccess();
        gate.awaitUsers("n1", access);
        gate.open();

        assertThat(gate.refusalOf("n1")).isEmpty();
        assertThat(gate.refusalOf("n2")).get().asString().contains("password");

        access.settle(1);
        assertThat(gate.refusalOf("n2")).isEmpty();
    }
}
