package io.quorate.http.outgoing;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.core.cluster.Durabilities;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.key.Database;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON codec for heartbeats and their replies; stateless and thread-safe.
 *
 * <p>Each message is one object with {@code "version":1} and the components of its record; the member {@code answer}
 * gives the type of a reply. For rolling upgrades, unknown members are ignored and members added after release 0.1.0
 * have defaults. Any other missing or malformed member makes the message unreadable.
 */
public final class HeartbeatJson {
    public static final int VERSION = 1;

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addMixIn(HeartbeatResponse.class, ResponseTypes.class)
            .addMixIn(Database.class, DatabaseCode.class)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .build();

    /** Defaults for optional members. Even a heartbeat of release 0.1.0 is read, so that the response can say what to do. */
    private static final ObjectNode DEFAULTS = MAPPER.createObjectNode()
            .put("stopped", 0)
            .put("diskLow", false)
            .put("accessVersion", 0)
            .put("loops", 1)
            .putNull("partitioner")
            .putNull("health")
            .putNull("wantedDatabase")
            .putNull("controller")
            .put("degraded", false)
            .put("awaitsProfile", false)
            .set("redis", MAPPER.valueToTree(RedisConfig.NONE))
            .set("watermark", MAPPER.valueToTree(Watermark.NONE))
            .set("software", MAPPER.valueToTree(Software.FIRST_RELEASE));

    /** An optional member of {@code software}; defaults to an empty string. */
    private static final String MACHINE = "machine";

    /** An optional member of a user; defaults to an empty string. */
    private static final String OLD_PASSWORD = "oldPassword";

    private static final HeartbeatResponse CLUSTER_TOO_OLD =
            new HeartbeatResponse.Rejected(HeartbeatResponse.Rejected.Kind.OTHER_SETTINGS, Software.CLUSTER_TOO_OLD);

    private HeartbeatJson() {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "answer")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = HeartbeatResponse.Accepted.class, name = "heard"),
        @JsonSubTypes.Type(value = HeartbeatResponse.NotActive.class, name = "notActive"),
        @JsonSubTypes.Type(value = HeartbeatResponse.NotReady.class, name = "notYet"),
        @JsonSubTypes.Type(value = HeartbeatResponse.Rejected.class, name = "refused")
    })
    private interface ResponseTypes {}

    /** Makes a database its code. Jackson then reads that with the constructor. */
    private interface DatabaseCode {
        @JsonValue
        int code();
    }

    /** Builds the serializers now, which would otherwise delay the first heartbeat. */
    public static void prepare() {
        for (Class<?> type : List.of(Heartbeat.class, HeartbeatResponse.class, HeartbeatResponse.Accepted.class)) {
            MAPPER.writerFor(type);
            MAPPER.readerFor(type);
        }
    }

    public static Bytes write(Heartbeat heartbeat) {
        ObjectNode members = MAPPER.valueToTree(heartbeat);
        members.remove(Stream.of("health", "controller", "partitioner", "wantedDatabase")
                .filter(name -> members.path(name).isNull())
                .toList());
        if (!heartbeat.awaitsProfile()) {
            members.remove("awaitsProfile");
        }
        if (heartbeat.software().machine().isEmpty()) {
            members.withObjectProperty("software").remove(MACHINE);
        }
        if (heartbeat.address().redis().equals(RedisEndpoints.NONE)) {
            members.withObjectProperty("address").remove("redis");
        }
        return versioned(heartbeat.loops() == 1 ? members.without("loops") : members);
    }

    /** Returns empty unless the body is a valid heartbeat of this version. */
    public static Optional<Heartbeat> readHeartbeat(Bytes body) {
        return read(body, Heartbeat.class);
    }

    public static Bytes write(HeartbeatResponse response) {
        return versioned(members(response));
    }

    private static ObjectNode members(HeartbeatResponse response) {
        ObjectNode members = MAPPER.valueToTree(response);
        for (JsonNode user : members.path("access").path("users")) {
            if (user.path(OLD_PASSWORD).asString().isEmpty()) {
                ((ObjectNode) user).remove(OLD_PASSWORD);
            }
        }
        if (response instanceof HeartbeatResponse.Accepted accepted) {
            if (accepted.redis().equals(RedisConfig.NONE)) {
                members.remove("redis");
            } else {
                if (accepted.redis().durability().equals(Durabilities.NONE)) {
                    members.withObjectProperty("redis").remove("durability");
                }
                if (accepted.redis().parameters().isEmpty()) {
                    members.withObjectProperty("redis").remove("parameters");
                }
            }
            if (!accepted.degraded()) {
                members.remove("degraded");
            }
            // Release 0.6.0 takes a controller without this member for one that is too old.
            members.putNull("levelProblem");
        }
        return members;
    }

    /** Returns empty unless the body contains a valid reply of this version. */
    public static Optional<HeartbeatResponse> readResponse(Bytes body) {
        return read(body, HeartbeatResponse.class);
    }

    /**
     * Adds the members of a reply to an enclosing object.
     *
     * @param present the members that the object already has
     */
    public static void writeMembers(HeartbeatResponse response, JsonGenerator json, List<String> present) {
        json.writeNumberProperty("version", VERSION);
        members(response).properties().stream()
                .filter(member -> !present.contains(member.getKey()))
                .forEach(member -> {
                    json.writeName(member.getKey());
                    json.writeRawValue(member.getValue().toString());
                });
    }

    private static Bytes versioned(JsonNode tree) {
        ObjectNode object = MAPPER.createObjectNode().put("version", VERSION);
        object.setAll((ObjectNode) tree);
        return Bytes.wrap(MAPPER.writeValueAsBytes(object));
    }

    private static ObjectNode withDefaults(ObjectNode received) {
        for (JsonNode report : received.path("reports")) {
            addDefault(report, "damaged", false);
            addDefault(report, "verified", false);
            addDefault(report, "termEnds", List.of());
        }
        addDefault(received.path("software"), "certified", false);
        addDefault(received.path("software"), MACHINE, "");
        addDefault(received.path("address"), "redis", RedisEndpoints.NONE);
        addDefault(received.path("redis"), "durability", Durabilities.NONE);
        addDefault(received.path("redis"), "parameters", Map.of());
        addDefault(received.path("map"), "partitioner", Partitioner.SHA256);
        received.path("map").path("workers").forEach(address -> addDefault(address, "redis", RedisEndpoints.NONE));
        received.path("access").path("users").forEach(user -> addDefault(user, OLD_PASSWORD, ""));
        return DEFAULTS.deepCopy().setAll(received);
    }

    private static void addDefault(JsonNode object, String name, Object value) {
        if (object instanceof ObjectNode members && !members.has(name)) {
            members.set(name, MAPPER.valueToTree(value));
        }
    }

    private static <T> Optional<T> read(Bytes body, Class<T> type) {
        try {
            JsonNode tree = MAPPER.readTree(body.toArray());
            boolean known = tree.isObject()
                    && tree.path("version").isInt()
                    && tree.path("version").intValue() == VERSION;
            if (known
                    && type == HeartbeatResponse.class
                    && tree.has("fullReportWanted")
                    && tree.path("level").asInt(FeatureLevel.FIRST) < FeatureLevel.OLDEST_PEER) {
                return Optional.of(type.cast(CLUSTER_TOO_OLD));
            }
            return known ? Optional.of(MAPPER.treeToValue(withDefaults((ObjectNode) tree), type)) : Optional.empty();
        } catch (JacksonException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
