package io.quorate.server.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.server.http.exchange.ProblemException;
import io.quorate.server.http.exchange.Query;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Predicate;

/** The cursors with which clients ask for the next page of a list, in Base64 that fits into a URL. */
final class Cursors {
    private static final byte VERSION = 1;
    private static final int MAX_BYTES = 1 + Limits.MAX_KEY_BYTES + 1;

    private Cursors() {}

    /** The cursor of a list of all keys: a version, and the least key that the next page may have. */
    static String ofNext(Bytes next) {
        byte[] cursor = new byte[1 + next.length()];
        cursor[0] = VERSION;
        next.copyTo(cursor, 1);
        return text(Bytes.wrap(cursor));
    }

    /** The least key that this page may have; empty for the first page. */
    static Bytes next(Query query) {
        return read(query, cursor -> !cursor.isEmpty() && cursor.at(0) == VERSION && cursor.length() <= MAX_BYTES)
                .map(cursor -> cursor.slice(1, cursor.length()))
                .orElse(Bytes.EMPTY);
    }

    /** The cursor of a list of a worker's keys: the last key of the page. */
    static String ofLast(Bytes last) {
        return text(last);
    }

    /** The last key of the page before; empty for the first page. */
    static Optional<Bytes> last(Query query) {
        return read(query, cursor -> cursor.length() <= Limits.MAX_KEY_BYTES);
    }

    private static String text(Bytes cursor) {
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
            // Answered below.
        }
        throw ProblemException.badRequest("The cursor is not one that was answered here: begin without one.");
    }
}
