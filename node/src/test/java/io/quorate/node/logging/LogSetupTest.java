package io.quorate.node.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import org.junit.jupiter.api.Test;

class LogSetupTest {
    @Test
    void duplicateRatisWarningsAreSuppressed() {
        LoggerContext context = new LoggerContext();

        new LogSetup().configure(context);

        assertThat(context.getLogger("org.apache.ratis.util.LifeCycle").isErrorEnabled())
                .isFalse();
        assertThat(context.getLogger("org.apache.ratis.server.leader.LogAppender")
                        .isWarnEnabled())
                .isFalse();
        assertThat(context.getLogger("org.apache.ratis.server.impl.StateMachineUpdater")
                        .isErrorEnabled())
                .isTrue();
    }
}
