package io.quorate.cli.command;

import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.transfer.admin.RequestFailedException;
import picocli.CommandLine.Mixin;

/** A command that sends requests to a running cluster. A failed request determines the exit code. */
public abstract class RemoteCommand extends PrintingCommand {
    @Mixin
    private ControllerOption controller = new ControllerOption();

    public ClusterDirectory directory() {
        return controller.directory();
    }

    protected abstract void execute(ControllerOption cluster, Output out) throws CommandFailedException;

    @Override
    public Integer call() throws CommandFailedException {
        try {
            execute(controller, out);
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
