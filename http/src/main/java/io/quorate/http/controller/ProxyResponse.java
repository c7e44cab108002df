package io.quorate.http.controller;

import io.quorate.http.exchange.Exchange;
import io.quorate.http.outgoing.NodeHttpClient;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Copies another node's response to the client. */
final class ProxyResponse {
    private static final List<String> FORWARDED_HEADERS =
            List.of("etag", "cache-control", "vary", "retry-after", "allow", "set-cookie", "www-authenticate");

    private ProxyResponse() {}

    /** Copies the headers that are meant for clients. */
    static void copyHeaders(Exchange exchange, MultiMap headers) {
        for (Map.Entry<String, String> header : headers) {
            String name = header.getKey().toLowerCase(Locale.ROOT);
            if (FORWARDED_HEADERS.contains(name) || name.startsWith("quorate-")) {
                exchange.with(header.getKey(), header.getValue());
            }
        }
    }

    static void send(Exchange exchange, NodeHttpClient.Result.Response response) {
        copyHeaders(exchange, response.headers());
        String type = response.headers().get(HttpHeaders.CONTENT_TYPE);
        if (type == null) {
            exchange.empty(response.status());
        } else {
            exchange.end(response.status(), type, response.body());
        }
    }
}
