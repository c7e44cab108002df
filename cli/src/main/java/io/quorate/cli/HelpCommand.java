package io.quorate.cli;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.text.Printable;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code quorate help}. Unlike picocli's own help command, it accepts nested commands and suggests corrections. */
@Command(name = "help", description = "Shows the options and examples of a command.")
final class HelpCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "COMMAND", description = "Command to describe. Default: lists all commands.")
    private List<String> names = List.of();

    @Override
    public Integer call() throws CommandFailedException {
        CommandLine command = spec.root().commandLine();
        for (String name : names) {
            CommandLine next = command.getSubcommands().get(name);
            if (next == null) {
                throw CommandFailedException.usage(
                        Printable.of(UsageErrors.unknownCommand(command.getCommandSpec(), name)));
            }
            command = next;
        }
        command.usage(spec.commandLine().getOut());
        return ExitCode.OK;
    }
}
