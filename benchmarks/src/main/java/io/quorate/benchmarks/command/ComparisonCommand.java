package io.quorate.benchmarks.command;

import io.quorate.benchmarks.stores.SyncLatency;
import picocli.CommandLine.Option;

/** A subcommand that measures several stores in rounds, on a disk that may be made slower. */
abstract class ComparisonCommand extends ClusterCommand {
    static final int MAX_NODES = 9;

    @Option(names = "--rounds", paramLabel = "N", description = "The number of measured rounds.")
    int rounds;

    @Option(names = "--seconds", paramLabel = "S", description = "The length of a round.")
    int seconds;

    @Option(names = "--warm-up", paramLabel = "S", description = "Seconds of load before the first round.")
    int warmUp;

    @Option(
            names = "--sync-latency",
            paramLabel = "TIME",
            description = "Delay every sync of every server, such as by 3ms. This needs a C compiler.")
    private String latency = "0ms";

    @Option(names = "--serial-syncs", description = "Delay the syncs of a server one at a time, not concurrently.")
    private boolean isSerial;

    ComparisonCommand(int rounds, int seconds, int warmUp) {
        this.rounds = rounds;
        this.seconds = seconds;
        this.warmUp = warmUp;
    }

    /** Checks the options of this class, and returns the latency that they name. */
    SyncLatency checkOptions() {
        requireAtLeast("--rounds", rounds, 1);
        requireAtLeast("--seconds", seconds, 1);
        requireAtLeast("--warm-up", warmUp, 1);
        if (!latency.matches("\\d{1,3}ms")) {
            throw usageError("--sync-latency must be from 0ms to 999ms, in whole milliseconds.");
        }
        int millis = Integer.parseInt(latency.replace("ms", ""));
        if (isSerial && millis == 0) {
            throw usageError("--serial-syncs needs --sync-latency.");
        }
        return new SyncLatency(millis, isSerial);
    }
}
