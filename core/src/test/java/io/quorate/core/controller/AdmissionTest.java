package io.quorate.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.controller.liveness.Admission;
import io.quorate.core.controller.liveness.Admission.Verdict;
import io.quorate.core.controller.liveness.StaleDisks;
import io.quorate.core.controller.liveness.Watermarks;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.RegisteredWorker;
import io.quorate.core.message.Heartbeat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A worker restarts from the same disk at another address while the controller still considers it up. */
class AdmissionTest {
    private static final WorkerAddress ELSEWHERE = new WorkerAddress("http://10.0.0.7:8001", "10.0.0.7:9001");

    private final TestCluster stage = TestCluster.of(3, 3, 2);
    private final RegisteredWorker before = stage.state().worker("w1").orElseThrow();

    private Verdict judge(long stopped) {
        Heartbeat heartbeat = new Heartbeat(
                before.id(),
                Optional.of(TestCluster.CLUSTER),
                before.disk(),
                before.incarnation() + 1,
                ELSEWHERE,
                "",
                false,
                Optional.empty(),
                0,
                0,
                0,
                1,
                true,
                List.of(),
                List.of(),
                List.of(),
                new Software("test", FeatureLevel.CURRENT),
                stopped,
                false,
                0,
                Watermark.NONE,
                1,
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty());
        Workers workers = new Workers(stage.settings, stage.state(), Map.of(), stage.now());
        StaleDisks staleDisks =
                new StaleDisks(stage.state(), workers, new Watermarks(stage.state()), ControllerRules.STANDARD);
        return new Admission(stage.state(), workers, stage.settings, staleDisks, () -> false)
                .evaluate(heartbeat, stage.now());
    }

    @Test
    void afterAGracefulShutdownItIsRegisteredAtOnce() {
        assertThat(judge(before.incarnation()))
                .isInstanceOfSatisfying(
                        Verdict.Register.class,
                        register -> assertThat(register.worker().address()).isEqualTo(ELSEWHERE));
    }

    @Test
    void afterACrashThePreviousIncarnationMustTimeOutFirst() {
        assertThat(judge(0)).isInstanceOf(Verdict.Wait.class);
        assertThat(judge(before.incarnation() - 1)).isInstanceOf(Verdict.Wait.class);
    }
}
