package io.quorate.cli;

import io.quorate.server.wiring.Release;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Identifies this build. */
public final class Build {
    private Build() {}

    /** Returns the Git commit that was built. */
    public static String commit() {
        try (InputStream in = Build.class.getResourceAsStream("commit.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns {@code <version>-<commit>}. */
    public static String name() {
        return Release.SOFTWARE.version() + "-" + commit();
    }
}
