package io.quorate.client.protocol;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Element;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.api.json.ElementJson;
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

/** Encodes calls as HTTP requests. Throws for arguments that the HTTP API cannot express. */
public final class KeyRequests {
    static final String JSON = "application/json";

    private static final String KV = "/kv/";

    private static final String NDJSON = "application/x-ndjson";

    /** A weak entity tag, which never matches, for a condition with an empty list of revisions. */
    private static final String UNMATCHABLE_ETAG = "W/\"0-0\"";

    private KeyRequests() {}

    public static WireRequest read(Bytes key, ReadOptions options) {
        String consistency = "?consistency=" + options.consistency().name().toLowerCase(Locale.ROOT);
        String staleness = options.maxStaleness()
                .map(time -> "&maxStaleness=" + time.toMillis() + "ms")
                .orElse("");
        String minimum = options.minRevision()
                .map(revision -> "&minRevision=" + revision)
                .orElse("");
        return naming(
                key,
                new WireRequest(
                        "GET",
                        KV + UriEncoding.encode(key) + consistency + staleness + minimum,
                        Map.of(Header.ACCEPT, Value.OCTET_STREAM),
                        Optional.empty()));
    }

    /** A worker takes an empty key in a target for a mistake, unless a parameter confirms it. */
    private static WireRequest naming(Bytes key, WireRequest request) {
        return key.isEmpty() ? request.withParameter("emptyKey", "true") : request;
    }

    public static WireRequest openSession(Bytes key) {
        return naming(
                key, new WireRequest("POST", "/sessions?key=" + UriEncoding.encode(key), Map.of(), Optional.empty()));
    }

    public static WireRequest putFunctions(Bytes payload, Revision expected) {
        return new WireRequest(
                "PUT", "/functions", conditionHeaders(Condition.hasRevision(expected)), Optional.of(payload));
    }

    /** Encodes the request for a page of at most {@code keys} keys. */
    public static WireRequest page(ListOptions options, int keys) {
        return WireRequest.get("/kv?prefix=" + UriEncoding.encode(options.prefix()) + "&limit=" + keys + "&values="
                + options.values() + cursor(options.from()));
    }

    /** Without the header, a worker of release 0.6.0 would omit the TTLs of fields, and a copy would lose them. */
    public static WireRequest elements(Bytes key, Optional<String> cursor, int limit) {
        String target = "/collections/" + UriEncoding.encode(key) + "?limit=" + limit + cursor(cursor);
        return naming(key, new WireRequest("GET", target, Map.of("Prefer", "field-ttls"), Optional.empty()));
    }

    public static WireRequest deletePrefix(Bytes prefix, Optional<String> cursor) {
        String target = "/kv?confirm=yes&limit=" + ListOptions.PAGE_SIZE + "&prefix=" + UriEncoding.encode(prefix);
        return new WireRequest("DELETE", target + cursor(cursor), Map.of(), Optional.empty());
    }

    private static String cursor(Optional<String> cursor) {
        return cursor.map(text -> "&cursor=" + UriEncoding.encode(Bytes.utf8(text)))
                .orElse("");
    }

    public static WireRequest count(Bytes prefix) {
        return WireRequest.get("/kv?prefix=" + UriEncoding.encode(prefix) + "&count=true");
    }

    /** Encodes the request that starts a watch, or resumes it from a position. */
    public static WireRequest watch(Bytes prefix, Optional<String> from, boolean values) {
        String start = from.map(position -> "&from=" + UriEncoding.encode(Bytes.utf8(position)))
                .orElse("");
        return new WireRequest(
                "GET",
                "/watch?prefix=" + UriEncoding.encode(prefix) + "&values=" + values + start,
                Map.of(Header.ACCEPT, NDJSON),
                Optional.empty());
    }

    /**
     * Encodes a write, without an idempotency key.
     *
     * @throws IllegalArgumentException for a command that the HTTP API cannot express
     */
    public static WireRequest write(Command command) {
        return naming(command.key(), encode(command));
    }

    private static WireRequest encode(Command command) {
        String path = KV + UriEncoding.encode(command.key());
        Map<String, String> headers = conditionHeaders(command.condition());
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
        // This is a Get, since op() throws for every other command.
        throw new IllegalArgumentException(
                "a " + new BatchItem.Write(command).op() + " command is allowed only in an atomic batch");
    }

    /** Encodes a write with all of its options except the idempotency key. */
    public static WireRequest write(Command command, WriteOptions options) {
        WireRequest request = write(command).withAcks(options.acks());
        return options.explain() ? request.withParameter("explain", "true") : request;
    }

    /** Encodes one part of a collection, without its position in an upload. */
    public static WireRequest putCollection(Bytes key, List<Element> elements, Condition condition, Lifetime lifetime) {
        Map<String, String> headers = conditionHeaders(condition);
        headers.put(Header.CONTENT_TYPE, JSON);
        String expiry = lifetime instanceof Lifetime.Until until
                ? "?expiresMillis=" + until.unixMillis()
                : "?ttl=" + ttl(lifetime);
        Bytes body = Bytes.utf8("{\"elements\":" + ElementJson.write(elements) + "}");
        return naming(
                key,
                new WireRequest("PUT", "/collections/" + UriEncoding.encode(key) + expiry, headers, Optional.of(body)));
    }

    private static Map<String, String> conditionHeaders(Condition condition) {
        Map<String, String> headers = new LinkedHashMap<>();
        addCondition(
                condition,
                UNMATCHABLE_ETAG,
                tags -> headers.put(Header.IF_MATCH, tags),
                tags -> headers.put(Header.IF_NONE_MATCH, tags));
        return headers;
    }

    private static WireRequest put(String path, Value value, Lifetime lifetime, Map<String, String> headers) {
        String ttl = lifetime instanceof Lifetime.Forever ? "" : "ttl=" + ttl(lifetime);
        if (value.form() == ValueForm.JSON) {
            headers.put(Header.CONTENT_TYPE, JSON);
            Bytes body = Bytes.utf8("{\"value\":" + Json.quoted(text(value)) + "}");
            return new WireRequest("PUT", path + (ttl.isEmpty() ? "" : "?" + ttl), headers, Optional.of(body));
        }
        headers.put(Header.CONTENT_TYPE, normalizedContentType(value.contentType()));
        String query = "?raw=true" + (ttl.isEmpty() ? "" : "&" + ttl);
        return new WireRequest("PUT", path + query, headers, Optional.of(value.bytes()));
    }

    static String text(Value value) {
        return value.bytes()
                .asUtf8()
                .orElseThrow(() ->
                        new IllegalArgumentException("a JSON value must be UTF-8; use Value.raw for other bytes"));
    }

    /** Normalizes a content type in the same way as the cluster. */
    static String normalizedContentType(String contentType) {
        if (!Value.isStorableType(contentType)) {
            throw new IllegalArgumentException("a content type must have at most " + Limits.MAX_CONTENT_TYPE_BYTES
                    + " printable ASCII characters");
        }
        return contentType.isBlank() ? Value.OCTET_STREAM : contentType.strip();
    }

    /** Formats the value of a {@code ttl} parameter or member. */
    static String ttl(Lifetime lifetime) {
        if (lifetime instanceof Lifetime.For limited) {
            return limited.millis() + "ms";
        }
        if (lifetime instanceof Lifetime.Forever) {
            return "none";
        }
        throw new IllegalArgumentException(
                lifetime instanceof Lifetime.Keep
                        ? "the HTTP API cannot retain the current TTL; specify a new one"
                        : "this call requires a TTL, not an absolute expiry time");
    }

    /**
     * Passes the entity tags of a condition to the matching consumer. An unconditional write calls neither.
     *
     * @param unmatchableTag a tag that matches no key, for a condition with an empty list of revisions
     */
    static void addCondition(
            Condition condition, String unmatchableTag, Consumer<String> ifMatch, Consumer<String> ifNoneMatch) {
        if (condition instanceof Condition.Exists) {
            ifMatch.accept("*");
        } else if (condition instanceof Condition.Absent) {
            ifNoneMatch.accept("*");
        } else if (condition instanceof Condition.AnyOf any) {
            ifMatch.accept(any.revisions().isEmpty() ? unmatchableTag : tags(any.revisions()));
        } else if (condition instanceof Condition.NoneOf none
                && !none.revisions().isEmpty()) {
            ifNoneMatch.accept(tags(none.revisions()));
        }
    }

    private static String tags(List<Revision> revisions) {
        return revisions.stream()
                .map(revision -> '"' + revision.toString() + '"')
                .collect(Collectors.joining(", "));
    }
}
