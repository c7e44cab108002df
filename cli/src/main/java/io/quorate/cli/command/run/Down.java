package io.quorate.cli.command.run;

import io.quorate.cli.command.DataDirectoryOption;
import io.quorate.cli.command.Output;
import io.quorate.node.cluster.ClusterControl;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate down}. */
@Command(name = "down", description = "Stops the local cluster. Its data is retained.")
public final class Down implements Callable<Integer> {
    @Mixin
    private Output output = new Output();

    @Mixin
    private DataDirectoryOption data = new DataDirectoryOption();

    @Override
    public Integer call() throws CommandFailedException {
        String line = new ClusterControl(data.directory()).down();
        output.print(line, Map.of("line", line));
        return ExitCode.OK;
    }
}
