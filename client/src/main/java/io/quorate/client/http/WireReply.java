package io.quorate.client.http;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import java.util.Optional;

/** What came of one request to one process. */
public sealed interface WireReply {
    /** A whole answer arrived. */
    record Response(int status, Headers headers, Bytes body) implements WireReply {
        /** Whether the status is 2xx. */
        public boolean isSuccess() {
            return status >= 200 && status < 300;
        }

        /** The revision that the answer carries: that of its own header, else that of its tag. */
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

    /** The headers of an answer. */
    interface Headers {
        /** The first value of the header, whatever the case of its name. */
        Optional<String> first(String name);
    }

    /** The request was surely not sent, because nobody was reached. */
    record NotSent(String detail) implements WireReply {}

    /** The request may have arrived, but no answer came. */
    record Lost(String detail) implements WireReply {}

    /** The answer is longer than the client takes. */
    record TooLarge(int limitBytes) implements WireReply {}
}
