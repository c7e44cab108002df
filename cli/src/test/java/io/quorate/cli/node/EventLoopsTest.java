package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.vertx.core.Vertx;
import io.vertx.core.internal.threadchecker.BlockedThreadEvent;
import java.security.Security;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class EventLoopsTest {
    @Test
    void aBlockedEventLoopIsLoggedInOneLine() {
        Logger logger = (Logger) LoggerFactory.getLogger(EventLoops.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        EventLoops.logBlocked(new BlockedThreadEvent(Thread.currentThread(), 5_840_000_000L, 2_000_000_000, 0));
        logger.detachAppender(lines);

        assertThat(lines.list).singleElement().satisfies(line -> {
            assertThat(line.getFormattedMessage()).contains("5840 ms", "overloaded");
            assertThat(line.getThrowableProxy()).isNull();
        });
    }

    @Test
    void dnsResultsAreCachedOnlyBriefly() {
        Vertx vertx = EventLoops.open(1);
        vertx.close();

        assertThat(Security.getProperty("networkaddress.cache.ttl")).isEqualTo("1");
    }
}
