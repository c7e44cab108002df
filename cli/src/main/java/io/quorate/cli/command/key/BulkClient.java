package io.quorate.cli.command.key;

import io.quorate.api.Problem;
import io.quorate.cli.CommandFailedException;
import io.quorate.cli.Sentence;
import io.quorate.cli.client.AdminClient;
import io.quorate.cli.client.DatabaseMarker;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.ControllerOption;
import io.quorate.cli.command.Output;
import io.quorate.cli.rdb.PayloadPipeline;
import io.quorate.cli.source.DatabaseMapping;
import io.quorate.cli.source.RedisSockets;
import io.quorate.cli.transfer.ClusterInfo;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.client.Refusal;
import io.quorate.client.RetryPolicy;
import io.quorate.client.routing.Router;
import io.quorate.server.peer.HostPort;
import io.quorate.server.tls.InvalidCertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Configures the Java client for commands that process many keys: they retry across a failover, and report why they wait. */
public final class BulkClient {
    static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(10);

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
    public static QuorateClient open(ControllerOption cluster, Output out)
            throws RequestFailedException, CommandFailedException {
        return new WorkerOption()
                .client(
                        cluster,
                        builder -> builder.deadline(QuorateClientBuilder.MAX_DEADLINE)
                                .attemptTimeout(ATTEMPT_TIMEOUT)
                                .maxAttempts(MAX_REQUESTS)
                                .retryPolicy(new Retries(out::note)));
    }

    /** Returns {@link ClusterInfo#UNKNOWN} on failure; the first key request then retries and reports the error. */
    public static ClusterInfo clusterInfo(ControllerOption cluster) throws CommandFailedException {
        try (AdminClient controllers = cluster.client()) {
            JsonNode map = controllers.json("/map");
            return new ClusterInfo(
                    map.path("cluster").asString(""), map.path("partitions").asInt(0));
        } catch (RequestFailedException unavailable) {
            return ClusterInfo.UNKNOWN;
        }
    }

    /** Applies the workers' REDIS_DATABASE to a default mapping. */
    static DatabaseMapping swapped(DatabaseMapping mapping, ControllerOption cluster, Output out)
            throws RequestFailedException {
        return mapping.isDefault() ? mapping.swapping(redisDatabase(cluster, out, false)) : mapping;
    }

    /** Returns the mapping of {@code --db}, which has the clients' numbers in a cluster with the Redis profile. */
    static DatabaseMapping chosen(DatabaseMapping mapping, boolean isExport, ControllerOption cluster, Output out)
            throws RequestFailedException {
        return mapping.byClientNumbers(redisDatabase(cluster, out, true), isExport);
    }

    /** @param needsProfile whether the result is 0 in a cluster without the Redis profile */
    private static int redisDatabase(ControllerOption cluster, Output out, boolean needsProfile)
            throws RequestFailedException {
        try (QuorateClient client = open(cluster, out);
                AdminClient controllers = cluster.client()) {
            // Unlike a request to a controller, this waits for a cluster that is starting.
            if (!needsProfile
                    || clusterInfo(cluster).id().isEmpty()
                    || controllers.json("/map").path("workers").isEmpty()) {
                new DatabaseMarker(client, 1).find();
            }
            if (!needsProfile) {
                return redisDatabase(controllers, " Choose the databases with --db.");
            }
            boolean isMapped = redisEndpoints(controllers.json("/map"))
                    .anyMatch(redis -> redis.path("database").asInt(0) > 0);
            return isMapped && controllers.health().redisProfile().orElse(false) ? redisDatabase(controllers, "") : 0;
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

    /** Returns no ports on failure, because HTTP can do their work. */
    static PayloadPipeline.Ports redisPorts(ControllerOption cluster) {
        try (AdminClient controllers = cluster.client()) {
            JsonNode map = controllers.json("/map");
            List<RedisSockets> workers = new ArrayList<>();
            for (HostPort address : redisEndpoints(map)
                    .flatMap(redis -> HostPort.parse(redis.path("standalone").asString("")).stream())
                    .limit(MAX_REDIS_PORTS)
                    .toList()) {
                workers.add(cluster.redisSockets(address));
            }
            return new PayloadPipeline.Ports(map.path("cluster").asString(""), workers);
        } catch (RequestFailedException | CommandFailedException | InvalidCertificateException unavailable) {
            return PayloadPipeline.Ports.NONE;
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
