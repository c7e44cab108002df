package io.quorate.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.wire.Content;
import io.quorate.benchmarks.wire.RedisCodec;
import io.quorate.benchmarks.wire.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class LoadConnectionTest {
    @Test
    void aPipelineThatExceedsTheBufferIsSentWithoutWaitingForReplies() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Selector selector = Selector.open();
                SocketChannel channel = SocketChannel.open(silent.getLocalSocketAddress())) {
            channel.setOption(StandardSocketOptions.SO_SNDBUF, 128 << 10).configureBlocking(false);
            LoadConnection connection = new LoadConnection(
                    (InetSocketAddress) silent.getLocalSocketAddress(),
                    channel.register(selector, SelectionKey.OP_READ),
                    new Load(Action.PUT, 1, 1000),
                    slots -> new RedisCodec(new Content(16), Wait.NOTHING),
                    new KeyPass(Action.PUT, IntStream.range(0, 2_000), _ -> {}, _ -> {}));

            connection.sendRequests();

            assertThat(connection.outstanding()).isEqualTo(1_000);
        }
    }
}
