package io.quorate.cli.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that accepts {@code --output}. It returns its exit code. */
public abstract class PrintingCommand implements Callable<Integer> {
    @Mixin
    protected Output out = new Output();

    @Spec
    protected CommandSpec spec = CommandSpec.create();
}
