package io.quorate.cli.command.run;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.ExitCode;
import io.quorate.cli.cluster.ClusterControl;
import io.quorate.cli.command.DataDirectoryOption;
import io.quorate.cli.command.Output;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stop}, {@code start}, {@code kill}, {@code pause} and {@code resume}: one part of a cluster. */
public final class NodeCommands {
    private NodeCommands() {}

    /** What is done to a part; answers a line that says what came of it. */
    private interface Action {
        String apply(ClusterControl cluster, String node) throws CommandFailedException;
    }

    /** A verb that names a part and does something to it. */
    abstract static class NodeCommand implements Callable<Integer> {
        private final Action action;

        @Mixin
        private Output output = new Output();

        @Mixin
        private DataDirectoryOption data = new DataDirectoryOption();

        @Parameters(paramLabel = "ID", description = "The part, for example w2 or c1.")
        private String id = "";

        private NodeCommand(Action action) {
            this.action = action;
        }

        @Override
        public Integer call() throws CommandFailedException {
            String line = action.apply(new ClusterControl(data.directory()), id);
            output.print(line, Map.of("id", id, "line", line));
            return ExitCode.OK;
        }
    }

    /** {@code quorate stop}. */
    @Command(name = "stop", description = "Stops a part in order.")
    public static final class Stop extends NodeCommand {
        public Stop() {
            super(ClusterControl::stop);
        }
    }

    /** {@code quorate start}. */
    @Command(name = "start", description = "Starts a part that does not run.")
    public static final class Start extends NodeCommand {
        public Start() {
            super(ClusterControl::start);
        }
    }

    /** {@code quorate kill}. */
    @Command(name = "kill", description = "Ends a part at once, as a crash would (SIGKILL); needs up --processes.")
    public static final class Kill extends NodeCommand {
        public Kill() {
            super(ClusterControl::kill);
        }
    }

    /** {@code quorate pause}. */
    @Command(name = "pause", description = "Suspends a part (SIGSTOP); needs up --processes.")
    public static final class Pause extends NodeCommand {
        public Pause() {
            super(ClusterControl::pause);
        }
    }

    /** {@code quorate resume}. */
    @Command(name = "resume", description = "Lets a paused part go on (SIGCONT); needs up --processes.")
    public static final class Resume extends NodeCommand {
        public Resume() {
            super(ClusterControl::resume);
        }
    }
}
