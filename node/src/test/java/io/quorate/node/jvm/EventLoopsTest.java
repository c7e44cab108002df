package io.quorate.node.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.threadchecker.BlockedThreadEvent;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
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
    void theEndOfAnEventLoopIsReportedUnlessTheyAreBeingClosed() throws Exception {
        AtomicInteger afterClose = new AtomicInteger();
        assertThat(EventLoops.close(EventLoops.open(1, afterClose::incrementAndGet), 30))
                .isTrue();

        CountDownLatch ended = new CountDownLatch(1);
        Vertx vertx = EventLoops.open(1, ended::countDown);
        var _ = ((VertxInternal) vertx).acceptorEventLoopGroup().next().shutdownGracefully(0, 0, TimeUnit.SECONDS);
        assertThat(ended.await(30, TimeUnit.SECONDS)).isTrue();
        assertThat(afterClose).hasValue(0);
        vertx.close();
    }
}
