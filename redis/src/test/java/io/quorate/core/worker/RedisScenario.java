package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.WriteRequest;
import io.quorate.core.access.Permissions;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.core.log.Space;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.redis.LeaderCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** Sends Redis commands to a scenario of three workers. The gateway is w3, and w1 leads. */
abstract class RedisScenario {
    static final long TIMEOUT_NANOS = 30_000 * Now.NANOS_PER_MILLI;
    static final ClientReply PENDING = new ClientReply.Executed(new RedisOutcome.ScriptMissing());

    final ScenarioCluster cluster = new ScenarioCluster(LeaderCommands.ENGINE);
    final ScenarioScript script = new ScenarioScript(cluster);
    Permissions granted = Permissions.ALL;
    List<SizeLimit> limits = List.of();
    RedisConfig config = RedisConfig.NONE;
    long evictedKeys;
    long requestId = 1_000;
    int drawnSeeds;

    @BeforeEach
    void w1Leads() {
        run("workers w1 w2 w3 quorum 2", "create term 1", "sync", "lead w1 term 1", "settle");
        cluster.all().forEach(this::attach);
    }

    String gateway() {
        return "w3";
    }

    int initialLevel() {
        return FeatureLevel.CURRENT;
    }

    void attach(ScenarioWorker worker) {
        RedisEnvironment environment = new RedisEnvironment() {
            @Override
            public Permissions permissions(String user) {
                return granted;
            }

            @Override
            public RedisConfig config() {
                return config;
            }

            @Override
            public List<SizeLimit> sizeLimits() {
                return limits;
            }

            @Override
            public void evicted(long keys) {
                evictedKeys += keys;
            }

            @Override
            public int randomSeed() {
                return ++drawnSeeds;
            }

            @Override
            public boolean storesPages(int partition) {
                return !pagesOf(worker).isEmpty();
            }

            @Override
            public boolean mayStore(int partition, Space space, Bytes key) {
                return worker.disk.snapshot().read(partition, space, key).isPresent();
            }
        };
        worker.act(core -> {
            core.level(initialLevel());
            core.attach(environment);
        });
    }

    /** The keys of the pages in a worker's store. */
    static List<Bytes> pagesOf(ScenarioWorker worker) {
        return worker.disk.content(ScenarioCluster.PARTITION).keySet().stream()
                .filter(place -> place.space() == Space.PAGES)
                .map(ScenarioKey::key)
                .toList();
    }

    void run(String... lines) {
        Stream.of(lines).forEach(script::run);
    }

    /** A line with semicolons is a transaction. */
    static AtomicCommand atomicCommand(String line) {
        List<Arguments> commands = Stream.of(line.split(";", -1))
                .map(command -> new Arguments(
                        Stream.of(command.split(" ", -1)).map(Bytes::utf8).toList()))
                .toList();
        return commands.size() > 1 ? AtomicCommand.transaction(commands, Map.of()) : commands.getFirst();
    }

    void send(int database, String... lines) {
        send(database, Stream.of(lines).map(RedisScenario::atomicCommand).toList());
    }

    void send(int database, List<AtomicCommand> atomicCommands) {
        var request = new RedisBatch(0, 1, new Database(database), 1 << 20, true, atomicCommands);
        cluster.answered(0, PENDING);
        Now now = cluster.now();
        cluster.worker(gateway())
                .act(core -> core.request(
                        ++requestId, new ClientRequest.Redis(request), now.monotonicNanos() + TIMEOUT_NANOS, now));
    }

    /** Like a gateway, sends the atomic commands again that the leader has not reached. */
    String call(int database, String... lines) {
        List<Reply> replies = new ArrayList<>();
        while (replies.size() < lines.length) {
            send(database, List.of(lines).subList(replies.size(), lines.length).toArray(String[]::new));
            awaitReply();
            replies.addAll(done().replies());
        }
        return text(replies);
    }

    /** Returns the text of the response to a write over HTTP. */
    String httpWrite(Command... commands) {
        String name = List.of(commands).toString();
        cluster.submit(
                name,
                "w3",
                new ClientRequest.Write(new WriteRequest(List.of(commands), Optional.empty())),
                TIMEOUT_NANOS);
        run("settle");
        return cluster.response(name).toString();
    }

    /** Like {@link #call}, and checks how many of the commands have exceeded the short budget. */
    String callWithLong(int expected, int database, String... lines) {
        int before = cluster.worker("w1").longRequests();
        String replies = call(database, lines);
        assertThat(cluster.worker("w1").longRequests() - before)
                .as("long requests")
                .isEqualTo(expected);
        return replies;
    }

    void awaitReply() {
        run("settle");
        for (int waits = 0; waits < 500 && isPending(); waits++) {
            run("wait 10ms", "settle");
        }
    }

    /** The cluster stores the response to a request ID that it did not issue under the empty name. */
    boolean isPending() {
        return cluster.response("").equals(PENDING);
    }

    RedisOutcome.Done done() {
        return (RedisOutcome.Done) ((ClientReply.Executed) cluster.response("")).outcome();
    }

    String replies() {
        return text(done().replies());
    }

    static String text(List<Reply> replies) {
        return replies.stream()
                .map(reply -> switch (reply) {
                    case Reply.Simple(String text) -> text;
                    case Reply.ErrorReply(String text) -> text;
                    case Reply.Int(long number) -> Long.toString(number);
                    case Reply.Bulk(Bytes bytes) -> bytes.toString();
                    case Reply.Array(List<Reply> items) -> "[" + text(items) + "]";
                    default -> "nil";
                })
                .collect(Collectors.joining(" "));
    }
}
