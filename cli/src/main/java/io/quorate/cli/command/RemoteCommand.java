package io.quorate.cli.command;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.transfer.admin.RequestFailedException;
import picocli.CommandLine.Mixin;

/** A command that sends requests to a running cluster. A failed request determines the exit code. */
public abstract class RemoteCommand extends PrintingCommand {
    @Mixin
    protected ControllerOption cluster = new ControllerOption();

    protected abstract void execute() throws CommandFailedException;

    @Override
    public Integer call() throws CommandFailedException {
        try {
            execute();
            return ExitCode.OK;
        } catch (RequestFailedException failure) {
            if (out.isJson()) {
                out.print("", failure.json());
            } else {
                out.note((failure.isUnknown() ? "Unknown outcome: " : "") + failure.getMessage());
            }
            return failure.exitCode();
        }
    }
}
