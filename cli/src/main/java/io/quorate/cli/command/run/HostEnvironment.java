package io.quorate.cli.command.run;

import io.quorate.cli.command.Output;
import io.quorate.server.config.MemoryBudget;
import io.quorate.server.config.Setting;
import io.quorate.server.config.Settings;

/** What a process is told by where it runs. */
final class HostEnvironment {
    private HostEnvironment() {}

    /** Whether this is the container image, which says so. */
    static boolean inImage() {
        return "1".equals(System.getenv("QUORATE_IMAGE"));
    }

    /** Says that there is less memory than was asked for, or much less than usual. */
    static void warnIfLowMemory(Settings settings, MemoryBudget share, int workersPerProcess, Output output) {
        long wanted = settings.bytes(Setting.MEMORY);
        if (settings.isGiven(Setting.MEMORY) || share.tableBytes() < wanted / 2) {
            share.shortage(workersPerProcess, wanted).ifPresent(output::note);
        }
    }
}
