package io.quorate.server.http.kv;

import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.LifetimeText;
import io.quorate.api.WriteRequest;
import io.quorate.server.http.exchange.EntityTags;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.ProblemException;
import io.quorate.server.http.exchange.Query;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Optional;

/**
 * Under which terms a write is asked for: its condition, how long the key is to live, and what makes it repeatable.
 *
 * @param lifetime empty when the request does not say
 * @param acks as {@link WriteRequest#acks}
 * @param explain whether the answer is to say how it went
 */
public record WriteParameters(
        Condition condition, Optional<Lifetime> lifetime, Idempotency idempotency, int acks, boolean explain) {
    static final String TTL = "ttl";
    static final String W = "w";
    public static final String EXPLAIN = "explain";

    private static final int MAX_ACKS = 99;

    /**
     * Reads the terms off the headers and the query.
     *
     * @param allowsTtl whether the request may say how long the key is to live
     */
    static WriteParameters of(Exchange exchange, Query query, boolean allowsTtl) {
        return new WriteParameters(
                condition(exchange),
                lifetime(exchange, query, allowsTtl),
                Idempotency.of(exchange),
                acks(query),
                query.flag(EXPLAIN));
    }

    /** The write of commands that were made with these terms. */
    WriteRequest request(List<Command> commands) {
        return new WriteRequest(commands, idempotency.of(commands), acks, explain);
    }

    WriteRequest request(Command command) {
        return request(List.of(command));
    }

    /** How many replicas are to have the write: {@code w=3} or {@code w=all}. Its leader knows whether there are so many. */
    private static int acks(Query query) {
        return query.text(W).filter("all"::equals).isPresent()
                ? WriteRequest.ALL
                : query.number(W, 1, MAX_ACKS, WriteRequest.AS_THE_CLUSTER);
    }

    private static Condition condition(Exchange exchange) {
        Optional<String> match = exchange.list(HttpHeaders.IF_MATCH);
        Optional<String> noneMatch = exchange.list(HttpHeaders.IF_NONE_MATCH);
        if (match.isPresent() && noneMatch.isPresent()) {
            throw ProblemException.badRequest(
                    "If-Match and If-None-Match contradict or repeat each other: send one of them.");
        }
        return noneMatch.isPresent() ? EntityTags.excluded(noneMatch.get()) : EntityTags.required(match);
    }

    private static Optional<Lifetime> lifetime(Exchange exchange, Query query, boolean allowsTtl) {
        Optional<String> parameter = query.text(TTL);
        Optional<String> header = Optional.ofNullable(exchange.header(KvHeaders.TTL));
        if (!allowsTtl && header.isPresent()) {
            throw ProblemException.badRequest("Quorate-TTL has no meaning on this request.");
        }
        if (parameter.isPresent() && header.isPresent()) {
            throw ProblemException.badRequest("The time to live is given twice: as ttl and as Quorate-TTL.");
        }
        return parameter.or(() -> header).map(WriteParameters::lifetime);
    }

    /** The lifetime that the text says; a bare number is in seconds. */
    static Lifetime lifetime(String text) {
        return LifetimeText.parse(text)
                .orElseThrow(() -> ProblemException.badRequest(
                        "A time to live (ttl, Quorate-TTL) is a whole number with ms, s, m, h or d, from 1ms to 36525d, or none; not '"
                                + ProblemException.abbreviate(text) + "'. A bare number is in seconds."));
    }
}
