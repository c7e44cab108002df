package io.quorate.transfer.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Lifetime;
import io.quorate.client.BulkResult;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.redis.RedisAddress;
import io.quorate.transfer.redis.RedisSockets;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Each fake worker sends fixed replies, and then ends its side of the connection. */
class PayloadPipelineTest {
    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");
    private static final List<WholeKey> DUMPS = List.of(
            WholeKey.of(A, A, 1).with(ElementSpool.of(Stream.of(Element.of(Element.Kind.MEMBER, A)))),
            WholeKey.of(B, B, 1));

    private final List<RedisSockets> workers = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    @AutoClose
    private final PayloadPipeline pipeline =
            new PayloadPipeline(() -> Cluster.connect(List.of(workers.removeFirst()), "ours"), notes::add);

    /** Returns what the worker receives. */
    private Future<String> worker(String cluster, String replies) throws Exception {
        ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        workers.add(new RedisSockets(
                RedisAddress.parse("redis://127.0.0.1:" + server.getLocalPort(), Optional.empty()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()));
        String info = "quorate_redis_database:0\r\ncluster_id:" + cluster + "\r\n";
        FutureTask<String> received = new FutureTask<>(() -> {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (server;
                    Socket socket = server.accept()) {
                socket.getOutputStream()
                        .write(Bytes.utf8(("$" + info.length() + "\r\n" + info + "\r\n").repeat(2) + replies)
                                .toArray());
                socket.shutdownOutput();
                socket.getInputStream().transferTo(bytes);
            } catch (SocketException reset) { // That is how the client closes a connection.
            }
            return bytes.toString(StandardCharsets.UTF_8);
        });
        Thread.startVirtualThread(received);
        return received;
    }

    @Test
    void anotherClusterAtTheAdvertisedAddressIsNotWritten() throws Exception {
        Future<String> received = worker("theirs", "+OK\r\n+OK\r\n");

        assertThat(pipeline.restore(DUMPS, true, _ -> Lifetime.FOREVER)).isEmpty();
        assertThat(received.get()).doesNotContain("RESTORE", "SET");
        assertThat(notes).singleElement().asString().contains("over HTTP", "not a worker of this cluster");
    }

    @Test
    void aLostReplyOrAnErrorLeavesItsKeyToTheCaller() throws Exception {
        Future<String> first = worker("ours", "");
        Future<String> _ = worker("ours", "-BUSYKEY\r\n-MISCONF\r\n");
        BulkResult unknown = new BulkResult.Unknown("");

        assertThat(pipeline.restore(DUMPS, false, _ -> new Lifetime.For(7))).isEqualTo(Map.of(A, unknown, B, unknown));
        assertThat(first.get()).doesNotContain("REPLACE", "ABSTTL").contains("RESTORE", "PX\r\n$1\r\n7\r\n$2\r\nNX");
        assertThat(pipeline.restore(DUMPS, false, _ -> Lifetime.FOREVER))
                .isEqualTo(Map.of(A, new BulkResult.ConditionFailed(false), B, unknown));
        assertThat(notes).isEmpty();
    }
}
