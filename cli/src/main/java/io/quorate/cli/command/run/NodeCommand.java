package io.quorate.cli.command.run;

import io.quorate.cli.command.DataDirectoryOption;
import io.quorate.cli.command.PrintingCommand;
import io.quorate.node.cluster.ClusterControl;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Acts on one node of a local cluster. The name under which the command is registered selects the action. */
public final class NodeCommand extends PrintingCommand {
    @Mixin
    private DataDirectoryOption data = new DataDirectoryOption();

    @Parameters(paramLabel = "ID", description = "Node ID, for example w2 or c1.")
    private String id = "";

    @Override
    public Integer call() throws CommandFailedException {
        ClusterControl cluster = new ClusterControl(data.directory());
        String line = switch (spec.name()) {
            case "stop" -> cluster.stop(id);
            case "start" -> cluster.start(id);
            case "kill" -> cluster.kill(id);
            case "pause" -> cluster.pause(id);
            case "resume" -> cluster.resume(id);
            default -> throw new IllegalStateException("no action is named " + spec.name());
        };
        out.print(line, Map.of("id", id, "line", line));
        return ExitCode.OK;
    }
}
