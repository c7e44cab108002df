package io.quorate.http.watch;

import io.quorate.api.Bytes;
import io.quorate.api.KeyChange;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.watch.ClusterWatch;
import io.quorate.http.kv.Representations;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.RequestKeys;
import io.quorate.http.message.ResponseJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** The wire format of a watch. */
enum WatchFormat {
    /** Server-sent events, with the position as the event id. */
    EVENTS("text/event-stream"),
    /** Newline-delimited JSON, with the position as a member. */
    LINES("application/x-ndjson");

    private static final Bytes LINE_FEED = Bytes.utf8("\n");

    private final String mediaType;

    WatchFormat(String mediaType) {
        this.mediaType = mediaType;
    }

    static WatchFormat negotiate(@Nullable String accept) {
        return accept != null && accept.toLowerCase(Locale.ROOT).contains(LINES.mediaType) ? LINES : EVENTS;
    }

    String mediaType() {
        return mediaType;
    }

    Bytes change(ClusterWatch.Delivery delivery, RequestKeys keys, boolean withValue) {
        String type = switch (delivery.change()) {
            case KeyChange.Put _ -> "put";
            case KeyChange.Deleted _ -> "delete";
            case KeyChange.Expired _ -> "expire";
        };
        return encode(type, Optional.of(delivery.position().text()), json -> {
            keys.writeDatabase(json, delivery.change().key());
            write(json, delivery, withValue);
        });
    }

    private static void write(JsonGenerator json, ClusterWatch.Delivery delivery, boolean withValue) {
        KeyChange change = delivery.change();
        ResponseJson.key(json, change.key());
        if (change instanceof KeyChange.Put put) {
            if (withValue) {
                ResponseJson.bytes(json, "value", put.record().value().bytes());
                Representations.writeContentType(json, put.record().value());
            }
            Representations.writeVersion(json, put.record());
        } else {
            json.writeStringProperty("revision", change.revision().toString());
        }
        json.writeNumberProperty("timeMillis", change.logTimeMillis());
        json.writeNumberProperty("partition", delivery.partition());
    }

    /**
     * Encodes a heartbeat with the current position.
     *
     * @param notServed the number of partitions that are currently unavailable
     */
    Bytes heartbeat(String position, int notServed) {
        return switch (this) {
            case EVENTS -> Bytes.utf8(": heartbeat" + unavailableSuffix(notServed) + "\nid: " + position + "\n\n");
            case LINES ->
                encode("heartbeat", Optional.of(position), json -> {
                    if (notServed > 0) {
                        json.writeNumberProperty("partitionsNotServed", notServed);
                    }
                });
        };
    }

    private static String unavailableSuffix(int notServed) {
        return notServed == 0 ? "" : ", " + notServed + " partitions are unavailable";
    }

    /** Encodes the error that terminates the watch. */
    Bytes problem(ProblemException rejection) {
        return encode("problem", Optional.empty(), json -> Problems.write(json, rejection, Problems.NOT_APPLIED));
    }

    private Bytes encode(String type, Optional<String> position, Consumer<JsonGenerator> members) {
        return switch (this) {
            case EVENTS -> {
                String id = position.map(text -> "id: " + text + "\n").orElse("");
                String data = new String(ResponseJson.object(members).toArray(), StandardCharsets.UTF_8);
                yield Bytes.utf8(id + "event: " + type + "\ndata: " + data + "\n\n");
            }
            case LINES -> {
                Bytes object = ResponseJson.object(json -> {
                    json.writeStringProperty("event", type);
                    members.accept(json);
                    position.ifPresent(text -> json.writeStringProperty("position", text));
                });
                yield BytePacker.join(List.of(object, LINE_FEED));
            }
        };
    }
}
