package io.quorate.client.http;

import io.quorate.api.Bytes;
import java.util.HexFormat;

/** The percent-encoding of RFC 3986 over bytes. */
public final class UriEncoding {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private UriEncoding() {}

    /**
     * Encodes every byte except letters, digits and {@code - _ ~}. Dots are encoded because {@code .} and {@code ..} between
     * slashes would be removed from a path.
     */
    public static String encode(Bytes bytes) {
        StringBuilder encoded = new StringBuilder(bytes.length() + 16);
        for (int i = 0; i < bytes.length(); i++) {
            int c = bytes.at(i) & 0xFF;
            if (c < 0x80 && (Character.isLetterOrDigit(c) || "-_~".indexOf(c) >= 0)) {
                encoded.append((char) c);
            } else {
                HEX.toHexDigits(encoded.append('%'), (byte) c);
            }
        }
        return encoded.toString();
    }
}
