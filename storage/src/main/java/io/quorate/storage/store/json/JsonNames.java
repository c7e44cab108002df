package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.platform.text.Urls;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Set;

/**
 * Maps keys to file names: the URL-encoded key, or {@code .sha256-<hex>} if that would exceed 200 bytes, start with a
 * dot, or collide with one of the worker's own files.
 */
final class JsonNames {
    private static final int MAX_NAME_BYTES = 200;
    private static final String HASHED = ".sha256-";
    private static final Set<String> RESERVED = Set.of("pid", "process.json");

    private JsonNames() {}

    static String of(Bytes key) {
        String encoded = Urls.encode(key);
        return encoded.length() > MAX_NAME_BYTES || encoded.startsWith(".") || RESERVED.contains(encoded)
                ? HASHED + HexFormat.of().formatHex(Checksums.sha256(key))
                : encoded;
    }

    static boolean isHashed(String name) {
        return name.startsWith(HASHED);
    }

    /** The inverse of {@link Urls#encode(Bytes)}; throws {@link IllegalArgumentException} for any other input. */
    static Bytes decode(String encoded) {
        Bytes key = decodeForeign(encoded);
        if (key.isEmpty() || !Urls.encode(key).equals(encoded)) {
            throw new IllegalArgumentException("invalid encoded key: " + encoded);
        }
        return key;
    }

    /**
     * Decodes another program's URL encoding leniently: any byte may be encoded, in either case, and {@code +} is a
     * space. Throws {@link IllegalArgumentException} if the name is malformed.
     */
    static Bytes decodeForeign(String encoded) {
        if (!StandardCharsets.US_ASCII.newEncoder().canEncode(encoded)) {
            throw new IllegalArgumentException("invalid URL encoding: " + encoded);
        }
        try {
            return Bytes.wrap(
                    URLDecoder.decode(encoded, StandardCharsets.ISO_8859_1).getBytes(StandardCharsets.ISO_8859_1));
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException("invalid URL encoding: " + encoded, malformed);
        }
    }

    /** Whether a file with this name may be something other than a key. */
    static boolean mayBeNonKey(String name) {
        return !isHashed(name) && (name.startsWith(".") || RESERVED.contains(name));
    }
}
