package io.quorate.cli;

import io.quorate.server.wiring.Release;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Which build this is. */
public final class Build {
    private Build() {}

    /** The commit that it was made from. */
    public static String commit() {
        try (InputStream in = Build.class.getResourceAsStream("commit.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Release and commit as one word. */
    public static String name() {
        return Release.SOFTWARE.version() + "-" + commit();
    }
}
