package io.quorate.cli.command.run;

import io.quorate.cli.command.DataDirectoryOption;
import io.quorate.cli.command.PrintingCommand;
import io.quorate.node.cluster.ClusterControl;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate down}. */
@Command(name = "down", description = "Stops the local cluster. Its data is retained.")
public final class Down extends PrintingCommand {
    @Mixin
    private DataDirectoryOption data = new DataDirectoryOption();

    @Override
    public Integer call() throws CommandFailedException {
        String line = new ClusterControl(data.directory()).down();
        out.print(line, Map.of("line", line));
        return ExitCode.OK;
    }
}
