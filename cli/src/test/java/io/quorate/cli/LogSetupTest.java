package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import io.quorate.node.logging.LogSetup;
import org.junit.jupiter.api.Test;

/** In this module, because the test fixtures of the others have a configuration that takes precedence. */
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
