package io.quorate.http.scan;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;

/**
 * The body of {@code /largest}. The sizes are those of MEMORY USAGE, and each list starts with its largest item.
 *
 * @param prefixes the groups of keys that are equal up to the next colon or slash
 * @param complete false if the scan has run out of time
 */
public record Largest(List<Item> keys, List<Item> prefixes, long scannedKeys, long scannedBytes, boolean complete) {
    /** A key or a prefix. One that is not UTF-8 is in {@code keyBase64}, and a very long one is shortened. */
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    public record Item(
            int db, Optional<String> key, Optional<String> keyBase64, Optional<String> type, long keys, long bytes) {}
}
