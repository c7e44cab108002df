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
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Encodes calls as HTTP requests. Throws for arguments that the HTTP API cannot express. */
public final class KeyRequests {
    static final String JSON = "application/json";

    private static final String KV = "/kv/";

    private static final String COLLECTIONS = "/collections/";
    private static final String NDJSON = "application/x-ndjson";

    /** A weak entity tag, which never matches, for a condition with an empty list of revisions. */
    private static final String UNMATCHABLE_ETAG = "W/\"0-0\"";

    private KeyRequests() {}

    public static WireRequest read(Target key, ReadOptions options) {
        String consistency = "?consistency=" + options.consistency().name().toLowerCase(Locale.ROOT);
        String staleness = options.maxStaleness()
                .map(time -> "&maxStaleness=" + time.toMillis() + "ms")
                .orElse("");
        String minimum = options.minRevision()
                .map(revision -> "&minRevision=" + revision)
                .orElse("");
        return request("GET", KV, key, consistency + staleness + minimum).withHeader(Header.ACCEPT, Value.OCTET_STREAM);
    }

    /** A worker takes an empty key in a target for a mistake, unless a parameter confirms it. */
    private static WireRequest request(String method, String route, Target key, String query) {
        WireRequest request = WireRequest.of(method, route + UriEncoding.encode(key.name()) + query);
        return inDatabase(key.database(), key.name().isEmpty() ? request.withParameter("emptyKey", "true") : request);
    }

    static WireRequest inDatabase(int database, WireRequest request) {
        return database == Target.DEFAULT_DATABASE ? request : request.withParameter("db", Integer.toString(database));
    }

    public static WireRequest openSession(Target key, int partition) {
        return request("POST", "/sessions?key=", key, "").withHeader(Header.PARTITION, Integer.toString(partition));
    }

    public static WireRequest putFunctions(Bytes payload, Revision expected) {
        return conditional(WireRequest.of("PUT", "/functions"), Condition.hasRevision(expected))
                .withBody(payload);
    }

    /** Encodes the request for a page of at most {@code keys} keys. */
    public static WireRequest page(ListOptions options, int keys) {
        return WireRequest.of(
                "GET",
                "/kv?prefix=" + UriEncoding.encode(options.prefix()) + "&limit=" + keys + "&values=" + options.values()
                        + cursor(options.from()));
    }

    /** Without the header, a worker of release 0.6.0 would omit the TTLs of fields, and a copy would lose them. */
    public static WireRequest elements(Target key, Optional<String> cursor, int limit) {
        return request("GET", COLLECTIONS, key, "?limit=" + limit + cursor(cursor))
                .withHeader(Header.PREFER, "field-ttls");
    }

    public static WireRequest deletePrefix(Bytes prefix, Optional<String> cursor) {
        String target = "/kv?confirm=yes&limit=" + ListOptions.PAGE_SIZE + "&prefix=" + UriEncoding.encode(prefix);
        return WireRequest.of("DELETE", target + cursor(cursor));
    }

    private static String cursor(Optional<String> cursor) {
        return cursor.map(text -> "&cursor=" + UriEncoding.encode(Bytes.utf8(text)))
                .orElse("");
    }

    public static WireRequest count(Bytes prefix) {
        return WireRequest.of("GET", "/kv?prefix=" + UriEncoding.encode(prefix) + "&count=true");
    }

    /** Encodes the request that starts a watch, or resumes it from a position. */
    public static WireRequest watch(Bytes prefix, Optional<String> from, boolean values) {
        String start = from.map(position -> "&from=" + UriEncoding.encode(Bytes.utf8(position)))
                .orElse("");
        return WireRequest.of("GET", "/watch?prefix=" + UriEncoding.encode(prefix) + "&values=" + values + start)
                .withHeader(Header.ACCEPT, NDJSON);
    }

    /**
     * Encodes a write with all of its options except the idempotency key.
     *
     * @throws IllegalArgumentException for a command that the HTTP API cannot express
     */
    public static WireRequest write(Target key, Command command, WriteOptions options) {
        WireRequest request =
                conditional(encode(key, command), command.condition()).withAcks(options.acks());
        return options.explain() ? request.withParameter("explain", "true") : request;
    }

    private static WireRequest encode(Target key, Command command) {
        if (command instanceof Command.Put put) {
            WireRequest request = put(key, put.value());
            return put.lifetime() instanceof Lifetime.Forever
                    ? request
                    : request.withParameter("ttl", ttl(put.lifetime()));
        }
        if (command instanceof Command.Delete) {
            return request("DELETE", KV, key, "");
        }
        if (command instanceof Command.Add add) {
            return request("POST", KV, key, "?add=" + add.amount());
        }
        if (command instanceof Command.Retime retime) {
            return request("PATCH", KV, key, "?ttl=" + ttl(retime.lifetime()));
        }
        // This is a Get, since op() throws for every other command.
        throw new IllegalArgumentException(
                "a " + new BatchItem.Write(command).op() + " command is allowed only in an atomic batch");
    }

    /** Encodes one part of a collection, without its position in an upload. */
    public static WireRequest putCollection(
            Target key, List<Element> elements, Condition condition, Lifetime lifetime) {
        String expiry = lifetime instanceof Lifetime.Until until
                ? "?expiresMillis=" + until.unixMillis()
                : "?ttl=" + ttl(lifetime);
        return conditional(request("PUT", COLLECTIONS, key, expiry), condition)
                .withHeader(Header.CONTENT_TYPE, JSON)
                .withBody(Bytes.utf8("{\"elements\":" + ElementJson.write(elements) + "}"));
    }

    private static WireRequest conditional(WireRequest request, Condition condition) {
        String header = isMatch(condition) ? Header.IF_MATCH : Header.IF_NONE_MATCH;
        return tags(condition, UNMATCHABLE_ETAG)
                .map(tags -> request.withHeader(header, tags))
                .orElse(request);
    }

    private static WireRequest put(Target key, Value value) {
        return value.form() == ValueForm.JSON
                ? request("PUT", KV, key, "")
                        .withHeader(Header.CONTENT_TYPE, JSON)
                        .withBody(Bytes.utf8("{\"value\":" + Json.quoted(text(value)) + "}"))
                : request("PUT", KV, key, "?raw=true")
                        .withHeader(Header.CONTENT_TYPE, normalizedContentType(value.contentType()))
                        .withBody(value.bytes());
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
                        ? "this call cannot retain the current TTL; specify a new one"
                        : "this call requires a TTL, not an absolute expiry time");
    }

    /** Whether the {@link #tags} of a condition must match the key, or must not. */
    static boolean isMatch(Condition condition) {
        return condition instanceof Condition.Exists || condition instanceof Condition.AnyOf;
    }

    /**
     * Returns the entity tags of a condition; empty if it always holds.
     *
     * @param unmatchableTag a tag that matches no key, for a condition with an empty list of revisions
     */
    static Optional<String> tags(Condition condition, String unmatchableTag) {
        if (condition instanceof Condition.AnyOf any) {
            return Optional.of(any.revisions().isEmpty() ? unmatchableTag : tags(any.revisions()));
        }
        if (condition instanceof Condition.NoneOf none) {
            return Optional.of(tags(none.revisions())).filter(tags -> !tags.isEmpty());
        }
        return condition instanceof Condition.Always ? Optional.empty() : Optional.of("*");
    }

    private static String tags(List<Revision> revisions) {
        return revisions.stream()
                .map(revision -> '"' + revision.toString() + '"')
                .collect(Collectors.joining(", "));
    }
}
