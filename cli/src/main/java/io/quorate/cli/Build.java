package io.quorate.cli;

import io.quorate.node.wiring.Release;
import io.quorate.platform.files.Resources;

/** Identifies this build. */
public final class Build {
    private Build() {}

    /** Returns the Git commit that was built. */
    public static String commit() {
        return Resources.text(Build.class, "commit.txt").strip();
    }

    /** Returns {@code <version>-<commit>}. */
    public static String name() {
        return Release.SOFTWARE.version() + "-" + commit();
    }
}
