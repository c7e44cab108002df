package io.quorate.cli.command;

import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/** A command that sends requests to a running cluster. A failed request determines the exit code. */
public abstract class RemoteCommand implements Callable<Integer> {
    @Mixin
    private Output output = new Output();

    @Mixin
    private ControllerOption controller = new ControllerOption();

    public ClusterDirectory directory() {
        return controller.directory();
    }

    protected abstract void execute(ControllerOption cluster, Output out) throws CommandFailedException;

    @Override
    public Integer call() throws CommandFailedException {
        try {
            execute(controller, output);
            return ExitCode.OK;
        } catch (RequestFailedException failure) {
            if (output.isJson()) {
                output.print("", failure.json());
            } else {
                output.note((failure.isUnknown() ? "Unknown outcome: " : "") + failure.getMessage());
            }
            return failure.exitCode();
        }
    }
}
