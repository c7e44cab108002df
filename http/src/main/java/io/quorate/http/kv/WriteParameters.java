package io.quorate.http.kv;

import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.LifetimeText;
import io.quorate.api.Record;
import io.quorate.api.WriteRequest;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.EntityTags;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Query;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Optional;

/**
 * The options of a write, parsed from its headers and query.
 *
 * @param ttl empty if the request specifies no TTL
 * @param acks see {@link WriteRequest#acks}
 * @param explain whether to return a timing trace
 */
public record WriteParameters(
        Condition condition, Optional<Lifetime> ttl, Idempotency idempotency, int acks, boolean explain) {
    static final String TTL = "ttl";
    static final String W = "w";
    public static final String EXPLAIN = "explain";

    /** The TTL with which a write keeps the key's expiry time, like {@code KEEPTTL} in Redis. */
    private static final String KEEP = "keep";

    private static final int MAX_ACKS = 99;

    static WriteParameters of(Exchange exchange, Query query, boolean allowsTtl) {
        return new WriteParameters(
                condition(exchange),
                ttl(exchange, query, allowsTtl),
                Idempotency.of(exchange),
                acks(query),
                query.flag(EXPLAIN));
    }

    WriteRequest request(List<Command> commands) {
        return new WriteRequest(commands, idempotency.of(commands), acks, explain);
    }

    WriteRequest request(Command command) {
        return request(List.of(command));
    }

    /** Parses {@code w=3} or {@code w=all}. The leader validates the number against the partition's replicas. */
    private static int acks(Query query) {
        return query.text(W).filter("all"::equals).isPresent()
                ? WriteRequest.ALL
                : query.number(W, 1, MAX_ACKS, WriteRequest.AS_THE_CLUSTER);
    }

    private static Condition condition(Exchange exchange) {
        Optional<String> match = exchange.list(HttpHeaders.IF_MATCH);
        Optional<String> noneMatch = exchange.list(HttpHeaders.IF_NONE_MATCH);
        if (match.isPresent() && noneMatch.isPresent()) {
            throw ProblemException.badRequest("If-Match and If-None-Match are mutually exclusive.");
        }
        return noneMatch.isPresent() ? EntityTags.excluded(noneMatch.get()) : EntityTags.required(match);
    }

    private static Optional<Lifetime> ttl(Exchange exchange, Query query, boolean allowsTtl) {
        Optional<String> parameter = query.text(TTL);
        Optional<String> header = Optional.ofNullable(exchange.header(KvHeaders.TTL));
        if (!allowsTtl && header.isPresent()) {
            throw ProblemException.badRequest("Quorate-TTL is not allowed on this request.");
        }
        if (parameter.isPresent() && header.isPresent()) {
            throw ProblemException.badRequest("ttl and Quorate-TTL are mutually exclusive.");
        }
        return parameter.or(() -> header).map(text -> text.equals(KEEP) ? new Lifetime.Keep() : ttl(text));
    }

    static Lifetime ttl(String text) {
        return LifetimeText.parse(text)
                .orElseThrow(() -> ProblemException.badRequest(
                        "A TTL (ttl, Quorate-TTL) must be none or an integer with the unit ms, s"
                                + " (default), m, h or d, from 1ms to 36525d, not '" + ProblemException.abbreviate(text)
                                + "'."));
    }

    /** Returns the TTL, or the expiry time that a request has in its place. */
    static Optional<Lifetime> lifetime(Optional<Lifetime> ttl, Optional<String> expiresMillis) {
        if (expiresMillis.isEmpty()) {
            return ttl;
        }
        String until = expiresMillis.get();
        if (ttl.isPresent()
                || !until.matches("\\d{1,19}")
                || Long.compareUnsigned(Long.parseUnsignedLong(until), Record.NEVER) >= 0) {
            throw ProblemException.badRequest(
                    "expiresMillis must be a Unix time in milliseconds and cannot be combined with ttl.");
        }
        return Optional.of(new Lifetime.Until(Long.parseLong(until)));
    }
}
