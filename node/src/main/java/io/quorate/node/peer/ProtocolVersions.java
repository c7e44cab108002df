package io.quorate.node.peer;

import java.util.OptionalInt;

/**
 * The range of protocol versions that a node supports. A release with version N also supports N − 1.
 *
 * @param min the oldest, 1 to 255
 * @param max the newest, {@code min} to 255
 */
public record ProtocolVersions(int min, int max) {
    public static final ProtocolVersions CURRENT = new ProtocolVersions(1, 1);

    private static final int LARGEST = 255;

    public ProtocolVersions {
        if (min < 1 || min > max || max > LARGEST) {
            throw new IllegalArgumentException("Invalid version range: " + min + " to " + max);
        }
    }

    public OptionalInt newestCommon(ProtocolVersions other) {
        int newest = Math.min(max, other.max);
        return newest >= Math.max(min, other.min) ? OptionalInt.of(newest) : OptionalInt.empty();
    }

    @Override
    public String toString() {
        return min == max ? "version " + min : "versions " + min + " to " + max;
    }
}
