package io.quorate.cli.command.run;

import io.quorate.cli.CommandRefusedException;
import io.quorate.cli.ExitCode;
import io.quorate.cli.cluster.ClusterControl;
import io.quorate.cli.command.DataFolderOption;
import io.quorate.cli.command.Output;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stop}, {@code start}, {@code kill}, {@code pause} and {@code resume}: one part of a cluster. */
public final class PartVerbs {
    private PartVerbs() {}

    /** What is done to a part; answers a line that says what came of it. */
    private interface Deed {
        String tell(ClusterControl cluster, String part) throws CommandRefusedException;
    }

    /** A verb that names a part and does something to it. */
    abstract static class OfPart implements Callable<Integer> {
        private final Deed deed;

        @Mixin
        private Output output = new Output();

        @Mixin
        private DataFolderOption data = new DataFolderOption();

        @Parameters(paramLabel = "ID", description = "The part, for example w2 or c1.")
        private String id = "";

        private OfPart(Deed deed) {
            this.deed = deed;
        }

        @Override
        public Integer call() throws CommandRefusedException {
            String line = deed.tell(new ClusterControl(data.folder()), id);
            output.print(line, Map.of("id", id, "line", line));
            return ExitCode.DONE;
        }
    }

    /** {@code quorate stop}. */
    @Command(name = "stop", description = "Stops a part in order.")
    public static final class Stop extends OfPart {
        public Stop() {
            super(ClusterControl::stop);
        }
    }

    /** {@code quorate start}. */
    @Command(name = "start", description = "Starts a part that does not run.")
    public static final class Start extends OfPart {
        public Start() {
            super(ClusterControl::start);
        }
    }

    /** {@code quorate kill}. */
    @Command(name = "kill", description = "Ends a part at once, as a crash would (SIGKILL); needs up --processes.")
    public static final class Kill extends OfPart {
        public Kill() {
            super(ClusterControl::kill);
        }
    }

    /** {@code quorate pause}. */
    @Command(name = "pause", description = "Suspends a part (SIGSTOP); needs up --processes.")
    public static final class Pause extends OfPart {
        public Pause() {
            super(ClusterControl::pause);
        }
    }

    /** {@code quorate resume}. */
    @Command(name = "resume", description = "Lets a paused part go on (SIGCONT); needs up --processes.")
    public static final class Resume extends OfPart {
        public Resume() {
            super(ClusterControl::resume);
        }
    }
}
