package io.quorate.http.message;

import io.quorate.api.Bytes;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/** Decodes the percent-encoding of RFC 3986 to bytes. */
public final class UriCoding {

    private UriCoding() {}

    /**
     * Decodes once. Characters from 0x80 to 0xFF represent bytes that the client sent unencoded.
     *
     * @param plusIsSpace whether to decode a plus sign as a space, as in queries
     * @return empty if an escape is malformed or a character is not allowed in a request target
     */
    static Optional<Bytes> decode(String raw, boolean plusIsSpace) {
        byte[] decoded = new byte[raw.length()];
        int length = 0;
        for (int i = 0; i < raw.length(); i++) {
            char c = raw.charAt(i);
            if (c == '%') {
                if (i + 2 >= raw.length()
                        || !HexFormat.isHexDigit(raw.charAt(i + 1))
                        || !HexFormat.isHexDigit(raw.charAt(i + 2))) {
                    return Optional.empty();
                }
                decoded[length++] = (byte) HexFormat.fromHexDigits(raw, i + 1, i + 3);
                i += 2;
            } else if (c <= ' ' || c == 0x7F || c > 0xFF) {
                return Optional.empty();
            } else {
                decoded[length++] = (byte) (c == '+' && plusIsSpace ? ' ' : c);
            }
        }
        return Optional.of(Bytes.wrap(length == decoded.length ? decoded : Arrays.copyOf(decoded, length)));
    }
}
