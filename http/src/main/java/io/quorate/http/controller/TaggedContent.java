package io.quorate.http.controller;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.EntityTags;
import io.vertx.core.http.HttpHeaders;
import java.util.HexFormat;

/** A response body with an ETag that is derived from its content. Clients may cache it, but must revalidate it. */
record TaggedContent(String type, Bytes body, String etag) {
    private static final int TAG_BYTES = 12;

    TaggedContent(String type, Bytes body) {
        this(type, body, '"' + HexFormat.of().formatHex(Checksums.sha256(body), 0, TAG_BYTES) + '"');
    }

    void send(Exchange exchange) {
        exchange.with(HttpHeaders.ETAG, etag).with(HttpHeaders.CACHE_CONTROL, "no-cache");
        if (EntityTags.match(exchange.list(HttpHeaders.IF_NONE_MATCH), etag)) {
            exchange.empty(304);
        } else {
            exchange.end(200, type, body);
        }
    }
}
