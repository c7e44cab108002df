package io.quorate.cli.command.key;

import io.quorate.api.Limits;
import io.quorate.api.Problem;
import io.quorate.cli.command.ControllerOption;
import io.quorate.cli.command.Output;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.client.Refusal;
import io.quorate.client.RetryPolicy;
import io.quorate.client.routing.Router;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.net.HostPort;
import io.quorate.platform.text.Sentence;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.collection.DatabaseMarkers;
import io.quorate.transfer.collection.EvictingDatabase;
import io.quorate.transfer.importer.ClusterInfo;
import io.quorate.transfer.rdb.PayloadPipeline;
import io.quorate.transfer.redis.RedisSockets;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.source.DatabaseMapping;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Configures the Java client for commands that process many keys: they retry across a failover, and report why they wait. */
public final class BulkClient {
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(10);

    /** A page of elements may be twice as large, and is copied several times as it is parsed. */
    private static final int MAX_RESPONSE_BYTES =
            Math.clamp(Runtime.getRuntime().maxMemory() / 14, Limits.MAX_LARGE_VALUE_BYTES, Limits.MAX_STRING_BYTES);

    /** Connection failures count against this limit for each worker, so it is far above {@link Retries#ATTEMPTS}. */
    private static final int MAX_REQUESTS = 100_000;

    /** The workers whose Redis ports are tried. Behind a firewall, each takes a timeout. */
    private static final int MAX_REDIS_PORTS = 8;

    private BulkClient() {}

    /** Retries for about 20 seconds. A full disk is not retried, because it needs an operator. */
    static final class Retries implements RetryPolicy {
        private static final int ATTEMPTS = 14;
        private static final long FIRST_PAUSE_MILLIS = 100;
        private static final long MAX_PAUSE_MILLIS = 2_000;

        /** Concurrent requests fail together, so a repeated reason is reported at most this often. */
        private static final long REPORT_INTERVAL_NANOS = 1_000_000_000;

        private final Consumer<String> notes;
        private String reason = "";
        private long reportedNanos = System.nanoTime() - REPORT_INTERVAL_NANOS;

        Retries(Consumer<String> notes) {
            this.notes = notes;
        }

        @Override
        public synchronized Optional<Duration> delay(int failures, Refusal why) {
            if (failures >= ATTEMPTS || why.is(Problem.DISK_FULL)) {
                return Optional.empty();
            }
            if (System.nanoTime() - reportedNanos >= REPORT_INTERVAL_NANOS) {
                boolean repeated = failures > 1 && why.detail().equals(reason);
                reason = why.detail();
                reportedNanos = System.nanoTime();
                notes.accept("Attempt " + failures + " of " + ATTEMPTS + " failed"
                        + (repeated ? " for the same reason." : ": " + withAdvice(reason)));
            }
            return Optional.of(Duration.ofMillis(Math.min(MAX_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << (failures - 1))));
        }
    }

    /** The number of attempts ends a call, not the deadline, which would cut a write short and leave it in doubt. */
    public static QuorateClient open(ControllerOption cluster, Consumer<String> notes)
            throws RequestFailedException, CommandFailedException {
        Consumer<QuorateClientBuilder> settings = builder -> builder.deadline(QuorateClientBuilder.MAX_DEADLINE)
                .attemptTimeout(ATTEMPT_TIMEOUT)
                .maxResponseBytes(MAX_RESPONSE_BYTES)
                .maxAttempts(MAX_REQUESTS)
                .retryPolicy(new Retries(notes));
        return new WorkerOption().client(cluster, settings);
    }

    /** Returns {@link ClusterInfo#UNKNOWN} on failure; the first key request then retries and reports the error. */
    public static ClusterInfo clusterInfo(ControllerOption cluster) throws CommandFailedException {
        try (AdminClient controllers = cluster.client()) {
            JsonNode map = controllers.json("/map");
            return new ClusterInfo(
                    map.path("cluster").asString(""), map.path("partitions").asInt(0), () -> evicting(cluster));
        } catch (RequestFailedException unavailable) {
            return ClusterInfo.UNKNOWN;
        }
    }

    private static Map<Integer, EvictingDatabase> evicting(ControllerOption cluster) {
        try (AdminClient controllers = cluster.client()) {
            return EvictingDatabase.fetch(controllers);
        } catch (CommandFailedException unusable) {
            return Map.of();
        }
    }

    /** Applies the workers' REDIS_DATABASE and the profile; see {@link DatabaseMapping#in}. */
    public static DatabaseMapping resolve(
            DatabaseMapping mapping, boolean isExport, ControllerOption cluster, Output out)
            throws RequestFailedException {
        try (QuorateClient client = open(cluster, out::note);
                AdminClient controllers = cluster.client()) {
            // Unlike a request to a controller, this waits for a cluster that is starting.
            if (mapping.isDefault()
                    || clusterInfo(cluster).id().isEmpty()
                    || controllers.json("/map").path("workers").isEmpty()) {
                new DatabaseMarkers(client, false).state(1);
            }
            boolean isMapped = redisEndpoints(controllers.json("/map"))
                    .anyMatch(redis -> redis.path("database").asInt(0) > 0);
            return isMapped
                            && (mapping.isDefault()
                                    || controllers.health().redisProfile().orElse(false))
                    ? mapping.in(redisDatabase(controllers, " Choose the databases with --db."), isExport)
                    : mapping;
        } catch (CommandFailedException invalid) {
            throw RequestFailedException.badRequest(String.valueOf(invalid.getMessage()));
        }
    }

    /** Returns the database that the clients of all workers see as number 0. */
    static int redisDatabase(AdminClient controllers, String advice) throws RequestFailedException {
        List<Integer> numbers = redisEndpoints(controllers.json("/map"))
                .map(redis -> redis.path("database").asInt(0))
                .distinct()
                .sorted()
                .toList();
        if (numbers.size() > 1) {
            throw RequestFailedException.badRequest("The workers differ in REDIS_DATABASE: " + numbers + "." + advice);
        }
        return numbers.isEmpty() ? 0 : numbers.getFirst();
    }

    private static Stream<JsonNode> redisEndpoints(JsonNode map) {
        return map.path("workers")
                .valueStream()
                .map(worker -> worker.path("redis"))
                .filter(redis -> redis.hasNonNull("standalone"))
                .distinct();
    }

    /** Connects to the advertised Redis port of a worker. */
    public static RespClient redis(ControllerOption cluster) throws IOException, CommandFailedException {
        try (AdminClient controllers = cluster.client()) {
            List<RedisSockets> workers = new ArrayList<>();
            JsonNode map = controllers.json("/map");
            for (JsonNode redis : redisEndpoints(map).limit(MAX_REDIS_PORTS).toList()) {
                workers.add(cluster.redisSockets(
                        HostPort.parse(redis.path("standalone").asString("")).orElseThrow()));
            }
            return PayloadPipeline.connect(workers, map.path("cluster").asString(""));
        } catch (RequestFailedException unavailable) {
            throw new CommandFailedException(unavailable.exitCode(), String.valueOf(unavailable.getMessage()));
        }
    }

    /** Appends what to do about the error that a command is waiting on, unless it already says so. */
    static String withAdvice(String reason) {
        if (reason.contains(Router.NO_MAP)) {
            return reason + " Start a controller, or specify another with --controller or CONTROLLER.";
        }
        return Sentence.terminated(reason)
                + (reason.contains("quorate status") ? "" : " Run 'quorate status' to see what is unavailable.");
    }
}
