package io.quorate.client.protocol;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.client.BatchItem;
import io.quorate.client.ListOptions;
import io.quorate.client.ReadOptions;
import io.quorate.client.WriteOptions;
import io.quorate.client.http.Header;
import io.quorate.client.http.UriEncoding;
import io.quorate.client.http.WireRequest;
import io.quorate.client.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Writes calls as HTTP requests; throws for arguments that have no form in HTTP. */
public final class KeyRequests {
    /** The media type of bodies that are JSON. */
    static final String JSON = "application/json";

    private static final String KV = "/kv/";

    /** The media type of a stream of JSON objects, one on each line. */
    private static final String LINES = "application/x-ndjson";

    /** A weak tag, which never matches, for a condition that lists no revisions and so never holds. */
    private static final String NO_TAG = "W/\"0-0\"";

    private KeyRequests() {}

    public static WireRequest read(Bytes key, ReadOptions options) {
        String consistency = "?consistency=" + options.consistency().name().toLowerCase(Locale.ROOT);
        String staleness = options.maxStaleness()
                .map(time -> "&maxStaleness=" + time.toMillis() + "ms")
                .orElse("");
        String minimum = options.minRevision()
                .map(revision -> "&minRevision=" + revision)
                .orElse("");
        return new WireRequest(
                "GET",
                KV + UriEncoding.encode(key) + consistency + staleness + minimum,
                Map.of(Header.ACCEPT, Value.OCTET_STREAM),
                Optional.empty());
    }

    /**
     * The request of a page of a listing.
     *
     * @param keys how many there may be on it
     */
    public static WireRequest page(ListOptions options, int keys) {
        String begin = options.from()
                .map(cursor -> "&cursor=" + UriEncoding.encode(Bytes.utf8(cursor)))
                .orElse("");
        return WireRequest.get("/kv?prefix=" + UriEncoding.encode(options.prefix()) + "&limit=" + keys + "&values="
                + options.values() + begin);
    }

    /** The request that counts keys. */
    public static WireRequest count(Bytes prefix) {
        return WireRequest.get("/kv?prefix=" + UriEncoding.encode(prefix) + "&count=true");
    }

    /** The request that begins a watch, or goes on with it from a position. */
    public static WireRequest watch(Bytes prefix, Optional<String> from, boolean values) {
        String begin = from.map(position -> "&from=" + UriEncoding.encode(Bytes.utf8(position)))
                .orElse("");
        return new WireRequest(
                "GET",
                "/watch?prefix=" + UriEncoding.encode(prefix) + "&values=" + values + begin,
                Map.of(Header.ACCEPT, LINES),
                Optional.empty());
    }

    /**
     * The request of a write, without a name.
     *
     * @throws IllegalArgumentException for what cannot be asked over HTTP
     */
    public static WireRequest write(Command command) {
        String path = KV + UriEncoding.encode(command.key());
        Map<String, String> headers = new LinkedHashMap<>();
        addCondition(
                command.condition(),
                NO_TAG,
                tags -> headers.put(Header.IF_MATCH, tags),
                tags -> headers.put(Header.IF_NONE_MATCH, tags));
        if (command instanceof Command.Put put) {
            return put(path, put.value(), put.lifetime(), headers);
        }
        if (command instanceof Command.Delete) {
            return new WireRequest("DELETE", path, headers, Optional.empty());
        }
        if (command instanceof Command.Add add) {
            return new WireRequest("POST", path + "?add=" + add.amount(), headers, Optional.empty());
        }
        if (command instanceof Command.Retime retime) {
            return new WireRequest("PATCH", path + "?ttl=" + ttl(retime.lifetime()), headers, Optional.empty());
        }
        // A Get: op() refuses every other command, with its reason.
        throw new IllegalArgumentException(
                "a " + new BatchItem.Write(command).op() + " is a command of atomic batches");
    }

    /** The request of a write with the given options, except for its name. */
    public static WireRequest write(Command command, WriteOptions options) {
        WireRequest request = write(command);
        request = request.withAcks(options.acks());
        return options.explain() ? request.withParameter("explain", "true") : request;
    }

    private static WireRequest put(String path, Value value, Lifetime lifetime, Map<String, String> headers) {
        String ttl = lifetime instanceof Lifetime.Forever ? "" : "ttl=" + ttl(lifetime);
        if (value.form() == ValueForm.JSON) {
            headers.put(Header.CONTENT_TYPE, JSON);
            Bytes body = Bytes.utf8("{\"value\":" + Json.quoted(text(value)) + "}");
            return new WireRequest("PUT", path + (ttl.isEmpty() ? "" : "?" + ttl), headers, Optional.of(body));
        }
        headers.put(Header.CONTENT_TYPE, storable(value.contentType()));
        String query = "?raw=true" + (ttl.isEmpty() ? "" : "&" + ttl);
        return new WireRequest("PUT", path + query, headers, Optional.of(value.bytes()));
    }

    /** The text of a value of form JSON. */
    static String text(Value value) {
        return value.bytes()
                .asUtf8()
                .orElseThrow(() -> new IllegalArgumentException(
                        "a value of form JSON has to be UTF-8; give other bytes with Value.raw"));
    }

    /** The content type in the form that the cluster keeps. */
    static String storable(String contentType) {
        if (!Value.isStorableType(contentType)) {
            throw new IllegalArgumentException(
                    "a content type has at most " + Limits.MAX_CONTENT_TYPE_BYTES + " characters of printable ASCII");
        }
        return contentType.isBlank() ? Value.OCTET_STREAM : contentType.strip();
    }

    /** The lifetime as a parameter or a member says it. */
    static String ttl(Lifetime lifetime) {
        if (lifetime instanceof Lifetime.For limited) {
            return limited.millis() + "ms";
        }
        if (lifetime instanceof Lifetime.Forever) {
            return "none";
        }
        throw new IllegalArgumentException(
                lifetime instanceof Lifetime.Keep
                        ? "HTTP has no way to keep a lifetime: give a new one"
                        : "over HTTP a lifetime is a duration, not a moment");
    }

    /**
     * Hands over the tags that the key has to have, or must not have; none for a condition that always holds.
     *
     * @param noTag a tag that no key has, for a condition that lists no revisions
     */
    static void addCondition(
            Condition condition, String noTag, Consumer<String> ifMatch, Consumer<String> ifNoneMatch) {
        if (condition instanceof Condition.Exists) {
            ifMatch.accept("*");
        } else if (condition instanceof Condition.Absent) {
            ifNoneMatch.accept("*");
        } else if (condition instanceof Condition.AnyOf any) {
            ifMatch.accept(any.revisions().isEmpty() ? noTag : tags(any.revisions()));
        } else if (condition instanceof Condition.NoneOf none
                && !none.revisions().isEmpty()) {
            ifNoneMatch.accept(tags(none.revisions()));
        }
    }

    /** The revisions as a list of entity tags. */
    private static String tags(List<Revision> revisions) {
        return revisions.stream()
                .map(revision -> '"' + revision.toString() + '"')
                .collect(Collectors.joining(", "));
    }
}
