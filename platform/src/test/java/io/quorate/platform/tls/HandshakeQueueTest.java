package io.quorate.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HandshakeQueueTest {
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, LocalIoHandler.newFactory());
    private final HandshakeQueue queue = new HandshakeQueue();
    private final Semaphore started = new Semaphore(0);

    @AfterEach
    void close() {
        var _ = loop.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
    }

    @Test
    void newHandshakesWaitForTheEventLoopButLaterStepsDoNot() throws Exception {
        List<Executor> handshakes = new ArrayList<>();
        for (int each = 0; each < 100; each++) {
            handshakes.add(queue.executorFor(channel(true)));
        }
        Semaphore busy = new Semaphore(0);
        loop.execute(busy::acquireUninterruptibly);
        try {
            handshakes.forEach(each -> each.execute(started::release));
            assertThat(started.tryAcquire(HandshakeQueue.MAX_STARTING, 10, TimeUnit.SECONDS))
                    .isTrue();

            Semaphore continued = new Semaphore(0);
            handshakes.forEach(each -> each.execute(continued::release));
            assertThat(continued.tryAcquire(100, 10, TimeUnit.SECONDS)).isTrue();
            assertThat(started.availablePermits()).isZero();
        } finally {
            busy.release();
        }
        assertThat(started.tryAcquire(100 - HandshakeQueue.MAX_STARTING, 10, TimeUnit.SECONDS))
                .isTrue();
    }

    @Test
    void aClientThatHasLeftCostsNoWorkAndKeepsNoPermit() throws Exception {
        Semaphore wasted = new Semaphore(0);
        for (int each = 0; each < 100; each++) {
            queue.executorFor(channel(false)).execute(wasted::release);
        }
        queue.executorFor(channel(true)).execute(started::release);

        assertThat(started.tryAcquire(10, TimeUnit.SECONDS)).isTrue();
        assertThat(wasted.availablePermits()).isZero();
    }

    private Channel channel(boolean isActive) {
        Channel channel = new LocalChannel() {
            @Override
            public boolean isActive() {
                return isActive;
            }
        };
        channel.config().setAutoRead(false);
        var _ = loop.register(channel).syncUninterruptibly();
        return channel;
    }
}
