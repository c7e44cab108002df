package io.quorate.node.training;

import io.quorate.node.config.NodeConfig;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Generates load during the AOT training run, so that the JVM records which methods are hot and compiles them early in
 * later runs. Responses are discarded.
 */
public final class TrainingLoad {
    private static final int CONNECTIONS = 64;
    private static final int KEYS = 50_000;
    private static final String VALUE = "x".repeat(100);

    /** Fits the largest response, a value with its HTTP headers. */
    private static final int RESPONSE_BUFFER_BYTES = 4 << 10;

    /** Puts the Lua engine into the cache, so that a worker's first script does not wait for it to be loaded. */
    private static final String SCRIPT = "redis.call('SET', KEYS[1], cjson.encode({ARGV[1], 0.1 + 0.2}))"
            + " return string.format('%d', #redis.call('GET', KEYS[1]))";

    private static final int REQUESTS_PER_SCRIPT = 256;

    /**
     * What applications send besides GET and SET. A compiler that has never seen these discards its code when they arrive.
     * The keys are in database 1, and # stands for a random number.
     */
    private static final List<String> ORDINARY_COMMANDS = List.of(
            "SET session:# VALUE EX 3",
            "EXPIRE session:# 60",
            "GET session:#",
            "INCR counter:#",
            "DEL counter:#",
            "HSET hash:# name VALUE visits 1",
            "HINCRBY hash:# visits 1",
            "HGET hash:# name",
            "HGETALL hash:#",
            "LPUSH list VALUE VALUE",
            "RPOP list",
            "SADD set #",
            "SISMEMBER set #",
            "ZINCRBY board 7 #",
            "ZREVRANK board #",
            "XADD stream MAXLEN ~ 1000 * event VALUE",
            "PUBLISH channel:# VALUE",
            "EVAL redis.call('INCR',KEYS[1]);return{redis.call('PEXPIRE',KEYS[1],2000)} 1 limit:#");

    private static final List<String> SUBSCRIPTIONS =
            List.of("SUBSCRIBE channel:#", "UNSUBSCRIBE channel:#", "PSUBSCRIBE news:#*", "PUNSUBSCRIBE");

    /** The method, the target and the body of what applications send besides GET and PUT. */
    private static final List<String> ORDINARY_REQUESTS = List.of(
            "DELETE /kv/training:# ",
            "POST /kv/visits:#?add=1 ",
            "GET /collections/hash:#?db=1 ",
            "GET /kv?prefix=training:#&limit=10 ",
            "POST /batch {\"items\":[{\"op\":\"put\",\"key\":\"a#\",\"value\":\"1\",\"ttl\":\"3s\"},{\"op\":\"get\",\"key\":\"b\"}]}");

    private static final int REQUESTS_PER_ORDINARY = 16;

    private volatile boolean finished;

    private enum Protocol {
        REDIS,
        REDIS_DATABASE,
        SUBSCRIBER,
        HTTP;

        byte[] request(long number) {
            boolean writes = number % 3 != 0;
            String key = "training:" + ThreadLocalRandom.current().nextInt(KEYS);
            String text = switch (this) {
                case REDIS -> {
                    if (number % REQUESTS_PER_SCRIPT == 0) {
                        yield command("EVAL", SCRIPT, "1", key, VALUE);
                    }
                    yield writes ? command("SET", key, VALUE) : command("GET", key);
                }
                case REDIS_DATABASE -> number == 0 ? command("SELECT", "1") : command(pick(ORDINARY_COMMANDS));
                case SUBSCRIBER -> command(pick(SUBSCRIPTIONS));
                case HTTP ->
                    number % REQUESTS_PER_ORDINARY == 0
                            ? http(pick(ORDINARY_REQUESTS))
                            : http(writes ? "PUT" : "GET", "/kv/" + key, writes ? VALUE : "");
            };
            return text.getBytes(StandardCharsets.US_ASCII);
        }

        private static String[] pick(List<String> templates) {
            ThreadLocalRandom random = ThreadLocalRandom.current();
            return templates
                    .get(random.nextInt(templates.size()))
                    .replace("#", Integer.toString(random.nextInt(KEYS / 10)))
                    .replace("VALUE", VALUE)
                    .split(" ", -1);
        }

        private static String http(String... parts) {
            return parts[0] + " " + parts[1] + " HTTP/1.1\r\nHost: localhost\r\n"
                    + (parts[2].startsWith("{") ? "Content-Type: application/json\r\n" : "")
                    + (parts[0].equals("GET") ? "" : "Content-Length: " + parts[2].length() + "\r\n") + "\r\n"
                    + parts[2];
        }

        private static String command(String... args) {
            return new String(Connection.encode(List.of(List.of(args))), StandardCharsets.US_ASCII);
        }
    }

    /** Sends requests to all workers for the given duration. */
    public static void run(List<NodeConfig> nodes, Duration duration) {
        TrainingLoad load = new TrainingLoad();
        List<NodeConfig> workers =
                nodes.stream().filter(node -> node.role().hasWorker()).toList();
        for (int i = 0; i < CONNECTIONS; i++) {
            NodeConfig worker = workers.get(i % workers.size());
            OptionalInt redisPort = worker.worker().redisPorts().plain();
            Protocol protocol = redisPort.isEmpty()
                    ? Protocol.HTTP
                    : Protocol.values()[i / workers.size() % Protocol.values().length];
            int port = protocol == Protocol.HTTP ? worker.network().port() : redisPort.getAsInt();
            Thread.ofPlatform().daemon().start(() -> load.sendRequests(protocol, port));
        }
        Pause.millis(duration.toMillis());
        load.finished = true;
    }

    private void sendRequests(Protocol protocol, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            socket.setTcpNoDelay(true);
            OutputStream out = socket.getOutputStream();
            InputStream in = socket.getInputStream();
            byte[] response = new byte[RESPONSE_BUFFER_BYTES];
            for (long i = 0; !finished; i++) {
                out.write(protocol.request(i));
                if (in.read(response) < 0) {
                    return;
                }
            }
        } catch (IOException ended) {
            // The cluster is shutting down.
        }
    }
}
