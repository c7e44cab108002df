package io.quorate.server.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.server.http.exchange.ProblemException;
import io.quorate.server.http.exchange.Query;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Predicate;

/** Pagination cursors, in URL-safe Base64. */
final class Cursors {
    private static final byte VERSION = 1;
    private static final int MAX_BYTES = 1 + Limits.MAX_KEY_BYTES + 1;

    private Cursors() {}

    /** Encodes a {@code /kv} cursor: a version byte, then the inclusive lower bound of the next page. */
    static String ofNext(Bytes next) {
        byte[] cursor = new byte[1 + next.length()];
        cursor[0] = VERSION;
        next.copyTo(cursor, 1);
        return encode(Bytes.wrap(cursor));
    }

    /** Returns the inclusive lower bound of the requested page; empty for the first page. */
    static Bytes next(Query query) {
        return read(query, cursor -> !cursor.isEmpty() && cursor.at(0) == VERSION && cursor.length() <= MAX_BYTES)
                .map(cursor -> cursor.slice(1, cursor.length()))
                .orElse(Bytes.EMPTY);
    }

    /** Returns the last key of the previous page; empty for the first page. */
    static Optional<Bytes> last(Query query) {
        return read(query, cursor -> cursor.length() <= Limits.MAX_KEY_BYTES);
    }

    /** Encodes a cursor. That of {@code /keys} is simply the last key of the page. */
    static String encode(Bytes cursor) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(cursor.toArray());
    }

    private static Optional<Bytes> read(Query query, Predicate<Bytes> isValid) {
        Optional<String> text = query.text("cursor");
        try {
            Optional<Bytes> cursor =
                    text.map(given -> Bytes.wrap(Base64.getUrlDecoder().decode(given)));
            if (cursor.stream().allMatch(isValid)) {
                return cursor;
            }
        } catch (IllegalArgumentException malformed) {
            // Rejected below.
        }
        throw ProblemException.badRequest("Invalid cursor. Restart the listing without a cursor.");
    }
}
