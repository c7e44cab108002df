package io.quorate.cli.command.admin;

import io.quorate.cli.command.Output;
import io.quorate.cli.command.Terminal;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.time.Duration;
import java.util.Map;

/** Shows the progress of re-replication: a bar on a terminal, and plain lines elsewhere. */
final class RepairProgress {
    private static final int WIDTH = 32;
    private static final long POLL_MILLIS = 200;

    private final AdminClient admin;
    private final Output out;
    private int peak;
    private int last = -1;

    RepairProgress(AdminClient admin, Output out) {
        this.admin = admin;
        this.out = out;
    }

    /** Returns once no partition is under-replicated, or on timeout. */
    void watch(Duration limit) throws RequestFailedException {
        int remaining = AdminClient.poll(this::underReplicated, count -> count == 0, POLL_MILLIS, limit);
        if (Terminal.isStdout() && !out.isJson()) {
            out.line("");
        }
        out.event(
                remaining == 0 ? "healed" : "late",
                remaining == 0
                        ? "   All partitions are fully replicated again."
                        : "   " + remaining + " partitions are still under-replicated after " + limit.toSeconds()
                                + " s.");
    }

    private int underReplicated() throws RequestFailedException {
        int remaining = admin.partitions().summary().underReplicated();
        show(remaining);
        return remaining;
    }

    private void show(int remaining) {
        if (remaining == last) {
            return;
        }
        last = remaining;
        peak = Math.max(peak, remaining);
        int done = peak - remaining;
        if (out.isJson()) {
            out.print("", Map.of("event", "healing", "restored", done, "of", peak));
        } else {
            String line = "   " + bar(done, peak) + " " + done + " of " + peak + " partitions restored";
            out.progress(line, Terminal.isStdout());
        }
    }

    static String bar(int done, int all) {
        int filled = all == 0 ? WIDTH : WIDTH * done / all;
        return "[" + "#".repeat(filled) + ".".repeat(WIDTH - filled) + "]";
    }
}
