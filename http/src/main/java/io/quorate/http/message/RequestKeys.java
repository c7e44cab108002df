package io.quorate.http.message;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Problem;

/** Extracts and validates the keys in request paths and parameters. */
public final class RequestKeys {
    private RequestKeys() {}

    /** Returns the rest of the raw path after the prefix, percent-decoded once. */
    public static Bytes of(String rawPath, String prefix) {
        String raw = rawPath.substring(prefix.length());
        if (raw.indexOf('#') >= 0) {
            throw ProblemException.badRequest("The path contains '#'. In a key, encode it as %23.");
        }
        return checked(UriCoding.decode(raw, false)
                .orElseThrow(() -> ProblemException.badRequest(
                        "Malformed percent-encoding in the key: '%' must be followed by two hexadecimal"
                                + " digits, and special characters must be encoded. Encode '%' itself as %25.")));
    }

    /** Returns the {@code prefix} parameter; an empty prefix matches all keys. */
    public static Bytes prefix(Query query) {
        Bytes prefix = query.bytes("prefix").orElse(Bytes.EMPTY);
        return prefix.isEmpty() ? prefix : checked(prefix);
    }

    /** Returns the key, or rejects the request if the key is empty or too long. */
    public static Bytes checked(Bytes key) {
        if (key.isEmpty()) {
            throw ProblemException.badRequest("The key is empty. Specify one, as in /kv/mykey.");
        }
        if (key.length() > Limits.MAX_KEY_BYTES) {
            throw ProblemException.of(
                    Problem.KEY_TOO_LARGE,
                    "The key has " + key.length() + " bytes; the limit is " + Limits.MAX_KEY_BYTES + ".");
        }
        return key;
    }
}
