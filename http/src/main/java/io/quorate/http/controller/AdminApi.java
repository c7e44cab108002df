package io.quorate.http.controller;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.ALWAYS;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.quorate.api.Partitioner;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.core.message.HealthReport;
import io.quorate.core.port.ControllerService.PartitionView;
import io.quorate.core.port.ControllerService.SettingsProgress.InForce;
import io.quorate.core.port.Survival;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The JSON bodies of the controller's HTTP API, shared by the server and the CLI. {@code openapi/controller.json}
 * documents the members.
 *
 * <p>Every member is required unless its type is {@link Optional}. In a record marked {@code NON_ABSENT} an empty member
 * is omitted; elsewhere it is {@code null}. The CLI must work with controllers of the previous release, so a member that this
 * release adds is optional, and with newer ones, so unknown members are ignored and enumerations are strings. {@link
 * Health} and {@link Worker} identify a release, so they can be read from any.
 */
public final class AdminApi {
    private AdminApi() {}

    /** The release of a controller or worker. */
    public interface Node {
        String id();

        /** Empty from a 0.1.0 controller, and an empty string if the node is unreachable. */
        Optional<String> version();

        Optional<Integer> level();

        @JsonIgnore
        default boolean isUnreachable() {
            return version().orElse("").isEmpty();
        }

        default String release() {
            return version().filter(version -> !version.isEmpty()).orElse("unknown") + ", feature level "
                    + level().orElse(FeatureLevel.FIRST);
        }

        default String describe() {
            return id() + " (" + (isUnreachable() ? "unreachable" : release()) + ")";
        }
    }

    /** The cluster's settings and their rollout to the partitions. */
    public interface Rollout {
        int replicas();

        int writeQuorum();

        List<InForce> inForce();

        int behind();

        String waitsFor();
    }

    /** {@code GET /health}. */
    @JsonInclude(NON_ABSENT)
    public record Health(
            String status,
            @JsonProperty("workers_count") int workersUp,
            @JsonProperty("workers_registered") int workersRegistered,
            String id,
            Optional<String> address,
            Optional<String> peer,
            Optional<Boolean> member,
            boolean active,
            @JsonInclude(ALWAYS) Optional<String> activeController,
            @JsonInclude(ALWAYS) Optional<String> cluster,
            boolean ready,
            Optional<String> version,
            Optional<Integer> level,
            Optional<Boolean> certified,
            Optional<Integer> clusterLevel,
            Optional<List<String>> rollbacks,
            Optional<Long> wallMillis,
            Optional<Boolean> open,
            Optional<List<Release>> controllers,
            Optional<Boolean> redisProfile,
            Optional<String> machine) {
        public record Release(String id, Optional<String> version, Optional<Integer> level, boolean certified)
                implements Node {}
    }

    /** {@code GET /workers}. */
    public record Workers(List<Worker> workers) {}

    /** {@code leads} and {@code holds} count its leaders and replicas; {@code certified} means mTLS. */
    @JsonInclude(NON_ABSENT)
    public record Worker(
            String id,
            String address,
            String status,
            long lastHeartbeatMillisAgo,
            String peer,
            String zone,
            String disk,
            long incarnation,
            double phi,
            long clockSkewMillis,
            int leads,
            int holds,
            Optional<Boolean> diskLow,
            Optional<String> version,
            Optional<Integer> level,
            Optional<Boolean> certified,
            Optional<RedisEndpoints> redis,
            Optional<String> degraded,
            Optional<List<HealthReport.PartitionLoad>> busy,
            Optional<String> machine,
            Optional<Boolean> voter)
            implements Node {
        public boolean up() {
            return status.equals("up");
        }
    }

    /** {@code GET /partitions}. */
    public record Partitions(Summary summary, List<PartitionView> partitions) {}

    @JsonInclude(NON_ABSENT)
    public record Summary(
            int partitions,
            int replicas,
            int writeQuorum,
            int underReplicated,
            int leaderless,
            int moving,
            long mapVersion,
            List<InForce> inForce,
            int behind,
            String waitsFor,
            List<String> draining,
            List<String> drained,
            List<String> warnings,
            boolean awaitsSalvage,
            List<PastSalvage> salvages,
            String partitioner,
            Optional<Survival> survival)
            implements Rollout {
        public boolean hasSlots() {
            return partitioner.equals(Partitioner.CRC16.toString());
        }

        public boolean healthy() {
            return underReplicated + leaderless + moving == 0;
        }
    }

    public record PastSalvage(String lost, String time, List<String> gone, List<Integer> partitions) {}

    /** {@code GET /map?key=}, for a UTF-8 key. */
    public record KeyRoute(
            String key,
            int partition,
            Optional<String> primary,
            List<String> replicas,
            long term,
            Optional<String> primaryId,
            List<String> replicaIds,
            List<String> learnerIds,
            long mapVersion,
            @JsonInclude(NON_ABSENT) Optional<Integer> slot) {}

    /** {@code GET /ui/api/events}. */
    public record Events(List<Event> events) {}

    public record Event(String time, String kind, String who, int partitions, String what, String why) {}

    /** The request of {@code POST /admin/settings}. */
    @JsonInclude(NON_ABSENT)
    public record SettingsUpdate(
            Optional<Integer> replicas, Optional<Integer> writeQuorum, Optional<String> security) {}

    /** The response of {@code /admin/settings}. */
    @JsonInclude(NON_ABSENT)
    public record Settings(
            int partitions,
            int replicas,
            int writeQuorum,
            String security,
            long mapVersion,
            List<InForce> inForce,
            int behind,
            String waitsFor,
            String partitioner,
            Optional<RedisSettings> redis,
            Optional<String> durability)
            implements Rollout {}

    /** The request of {@code POST /admin/redis}, where the other members override the profile, and a part of {@link Settings}. */
    @JsonInclude(NON_ABSENT)
    public record RedisSettings(
            Optional<Boolean> profile,
            Optional<Integer> database,
            Optional<Boolean> redeliver,
            Optional<Boolean> allowFlush) {
        static RedisSettings of(RedisConfig config) {
            return new RedisSettings(
                    Optional.of(config.profile()),
                    Optional.of(config.database()),
                    Optional.of(config.redeliver()),
                    Optional.of(config.allowFlush()));
        }
    }

    /** The request of {@code POST /admin/databases}, with the clients' number. An omitted policy stays unchanged. */
    @JsonInclude(NON_ABSENT)
    public record LimitUpdate(int database, long maxBytes, Optional<String> policy) {}

    /** The request of {@code POST /default-limit}. An omitted member stays unchanged. */
    @JsonInclude(NON_ABSENT)
    public record DefaultLimitUpdate(
            Optional<Long> maxBytes,
            Optional<String> policy,
            Optional<String> durability,
            Optional<SortedMap<String, String>> parameters) {}

    /** The request of {@code POST /admin/durability}. Without a database it sets the default, to which {@code default} returns one. */
    @JsonInclude(NON_ABSENT)
    public record DurabilityUpdate(Optional<Integer> database, String durability) {
        public static final String DEFAULT = "default";
    }

    /** The limit of each database that has none of its own, except the sharded one. */
    public record DefaultLimit(long maxBytes, String policy) {}

    /** The response of {@code /admin/databases}: those that are in use or have a setting of their own. */
    @JsonInclude(NON_ABSENT)
    public record DatabaseList(
            List<Database> databases, Optional<DefaultLimit> defaultLimit, Optional<String> defaultDurability) {
        /** Returns all that have a limit, including the empty ones with the default. */
        public List<Database> limited(int shardedDatabase) {
            Map<Integer, Database> all = new TreeMap<>();
            defaultLimit.ifPresent(limit -> IntStream.range(0, io.quorate.core.key.Database.COUNT)
                    .filter(number -> number != shardedDatabase)
                    .forEach(number -> all.put(
                            number,
                            new Database(
                                    number,
                                    Optional.empty(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    limit.maxBytes(),
                                    limit.policy(),
                                    defaultDurability))));
            databases.forEach(each -> all.put(each.database(), each));
            return all.values().stream().filter(each -> each.maxBytes() > 0).toList();
        }
    }

    /** A database by its clients' number. The counts are absent while a partition cannot tell, and the partition if it is sharded. */
    @JsonInclude(NON_ABSENT)
    public record Database(
            int database,
            Optional<Integer> partition,
            Optional<Long> keys,
            Optional<Long> bytes,
            long maxBytes,
            String policy,
            Optional<String> durability) {}

    /** The request of {@code POST /admin/drain}. The response is the {@code AdminRequest.Drain} that was committed. */
    public record Drain(List<String> workers, Optional<Boolean> leave) {}

    /** The response of {@code POST /admin/forget}. */
    public record Forgotten(List<String> forgotten) {}

    /** {@code GET /admin/plan}. */
    public record Plan(int partitions, long bytes, long millis, List<Step> steps) {
        /** {@code lacking} is the number of missing replicas. */
        public record Step(int partition, List<String> from, List<String> to, long bytes, String writes, int lacking) {}
    }

    /** The response of {@code /admin/salvage}. {@code gone} lists the lost workers. */
    public record Salvage(
            String lost, Optional<String> problem, List<String> gone, List<String> warnings, List<Loss> losses) {
        public record Loss(int partition, long committedIndex, List<Survivor> survivors) {}

        public record Survivor(String worker, long term, long index, boolean damaged) {}
    }

    /** The request of {@code POST /admin/controllers}, with exactly one member. */
    @JsonInclude(NON_ABSENT)
    public record GroupUpdate(Optional<String> add, Optional<String> remove) {}

    /** The response of {@code /admin/controllers}. */
    public record Group(List<GroupService.Controller> controllers) {}

    /** The request of {@code POST /admin/backup}. */
    @JsonInclude(NON_ABSENT)
    public record StartBackup(String target, Optional<Integer> everySeconds, Optional<Integer> bytesPerSecond) {}

    /**
     * The request of {@code POST /admin/restore}, with either a restore point ({@code page} and {@code mark}) or {@code
     * users}.
     */
    @JsonInclude(NON_ABSENT)
    public record StartRestore(String target, Optional<String> page, Optional<Integer> mark, Optional<Boolean> users) {}

    /** The response of {@code /admin/backup} and {@code /admin/restore}. */
    @JsonInclude(NON_ABSENT)
    public record BackupStatus(Optional<Backup> backup, Optional<Restore> restore, List<String> problems) {}

    @JsonInclude(NON_ABSENT)
    public record Backup(
            String target,
            long everySeconds,
            long bytesPerSecond,
            String started,
            Optional<String> newest,
            long lagMillis,
            int copiesDue,
            long spooledBytes) {}

    public record Restore(String target, long term, String stage, int replicasLeft, String refusal) {
        public boolean finished() {
            return stage.equals("done") || stage.equals("refused");
        }
    }

    /** {@code GET /admin/access}, and the response to a change of users or roles. It contains no secrets. */
    public record Access(
            String security,
            Map<String, List<String>> roles,
            Map<String, User> users,
            Map<String, Token> tokens,
            Optional<Integer> shardedDatabase) {
        /** {@code oldPassword} is present, and true, during a rotation, and {@code disabled} after Redis's rule {@code off}. */
        @JsonInclude(NON_ABSENT)
        public record User(
                List<String> roles, boolean password, Optional<Boolean> oldPassword, Optional<Boolean> disabled) {}

        /** {@code ends} is the expiry time. */
        public record Token(String user, String ends) {}
    }

    /** The request of {@code PUT /admin/users/{name}}. An omitted member stays unchanged. */
    @JsonInclude(NON_ABSENT)
    public record UserUpdate(
            Optional<List<String>> roles,
            Optional<String> password,
            Optional<Boolean> retainCurrentPassword,
            Optional<Boolean> discardOldPassword) {
        public UserUpdate(Optional<List<String>> roles, Optional<String> password) {
            this(roles, password, Optional.empty(), Optional.empty());
        }
    }

    /** The request of {@code PUT /admin/roles/{name}}. */
    public record RoleUpdate(List<String> grants) {}

    /** The request of {@code POST /admin/tokens}. */
    @JsonInclude(NON_ABSENT)
    public record CreateToken(String user, Optional<Integer> days) {
        public static final int MAX_DAYS = 3_650;
    }

    /** The response of {@code POST /admin/tokens}. */
    public record CreatedToken(String id, String token, String user) {}

    /** The request of {@code POST /ui/api/sign-in}. */
    record Login(String name, Optional<String> password) {}

    /** {@code GET /admin/whoami}. */
    public record Identity(Optional<String> user, List<String> roles, List<String> grants, String security) {}
}
