package io.quorate.cli.command.run;

import io.quorate.cli.command.DataDirectoryOption;
import io.quorate.cli.command.PrintingCommand;
import io.quorate.node.cluster.ClusterControl;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands that act on one node of a local cluster. */
public final class NodeCommands {
    private NodeCommands() {}

    /** Acts on a node and returns a line for the user. */
    private interface Action {
        String apply(ClusterControl cluster, String node) throws CommandFailedException;
    }

    abstract static class NodeCommand extends PrintingCommand {
        private final Action action;

        @Mixin
        private DataDirectoryOption data = new DataDirectoryOption();

        @Parameters(paramLabel = "ID", description = "Node ID, for example w2 or c1.")
        private String id = "";

        private NodeCommand(Action action) {
            this.action = action;
        }

        @Override
        public Integer call() throws CommandFailedException {
            String line = action.apply(new ClusterControl(data.directory()), id);
            out.print(line, Map.of("id", id, "line", line));
            return ExitCode.OK;
        }
    }

    @Command(name = "stop", description = "Shuts down a node gracefully.")
    public static final class Stop extends NodeCommand {
        public Stop() {
            super(ClusterControl::stop);
        }
    }

    @Command(name = "start", description = "Starts a stopped node.")
    public static final class Start extends NodeCommand {
        public Start() {
            super(ClusterControl::start);
        }
    }

    @Command(name = "kill", description = "Kills a node (SIGKILL). Requires 'up --processes'.")
    public static final class Kill extends NodeCommand {
        public Kill() {
            super(ClusterControl::kill);
        }
    }

    @Command(name = "pause", description = "Pauses a node (SIGSTOP). Requires 'up --processes'.")
    public static final class Pause extends NodeCommand {
        public Pause() {
            super(ClusterControl::pause);
        }
    }

    @Command(name = "resume", description = "Resumes a paused node (SIGCONT). Requires 'up --processes'.")
    public static final class Resume extends NodeCommand {
        public Resume() {
            super(ClusterControl::resume);
        }
    }
}
