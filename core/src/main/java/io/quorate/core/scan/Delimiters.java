package io.quorate.core.scan;

import io.quorate.api.Bytes;
import io.quorate.core.log.PageKeys;
import java.util.Optional;

/**
 * Groups the keys of a listing, like the directories of a file system.
 *
 * @param characters each of these ASCII characters ends a group's name; empty to group nothing
 */
public record Delimiters(String characters) {
    public static final Delimiters NONE = new Delimiters("");

    /** Returns the key up to and including its first delimiter after the prefix; empty if it has none there. */
    public Optional<Bytes> group(Bytes prefix, Bytes key) {
        for (int at = prefix.length(); at < key.length() && !characters.isEmpty(); at++) {
            if (characters.indexOf(key.at(at)) >= 0) {
                return Optional.of(key.slice(0, at + 1));
            }
        }
        return Optional.empty();
    }

    /** Returns the least key after this one that is not in its group. */
    Bytes after(Bytes prefix, Bytes key) {
        return group(prefix, key).map(PageKeys::end).orElseGet(key::successor);
    }
}
