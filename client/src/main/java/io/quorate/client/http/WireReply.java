package io.quorate.client.http;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.client.json.Json;
import io.quorate.client.json.JsonReader;
import java.util.Optional;

/** The result of one request to one node. */
public sealed interface WireReply {
    /** A complete response, with any status. */
    record Response(int status, Headers headers, Bytes body) implements WireReply {
        /** Whether the status is 2xx. */
        public boolean isSuccess() {
            return status >= 200 && status < 300;
        }

        /** Returns the first value of a header. */
        public Optional<String> header(String name) {
            return headers.first(name);
        }

        /** Returns the body as JSON, or a JSON null if it is malformed. */
        public Json json() {
            return JsonReader.read(body).orElse(Json.NULL);
        }

        /** Returns the revision from the {@code Quorate-Revision} header, or else from the ETag. */
        public Optional<Revision> revision() {
            return headers.first(Header.REVISION)
                    .flatMap(Revision::parse)
                    .or(() -> headers.first(Header.ETAG).flatMap(Response::unquoted));
        }

        private static Optional<Revision> unquoted(String tag) {
            boolean quoted = tag.length() > 2 && tag.startsWith("\"") && tag.endsWith("\"");
            return quoted ? Revision.parse(tag.substring(1, tag.length() - 1)) : Optional.empty();
        }
    }

    interface Headers {
        /** Returns the first value of a header. The name is case-insensitive. */
        Optional<String> first(String name);
    }

    /** No connection was established, so the request was definitely not sent. */
    record NotSent(String detail) implements WireReply {}

    /** The request may have been received, but no response arrived. */
    record Lost(String detail) implements WireReply {}

    /** The response exceeds the client's limit. */
    record TooLarge(int limitBytes) implements WireReply {}
}
