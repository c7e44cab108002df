package io.quorate.acceptance.harness;

import io.quorate.cli.command.Output;
import io.quorate.platform.failure.ExitCode;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command of the torture test, the fuzzer or the benchmarks. The initial value of an option's field is its default. */
@Command(mixinStandardHelpOptions = true, showDefaultValues = true)
public abstract class ToolCommand implements Callable<Integer> {
    @Mixin
    protected Output output = new Output();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** Returns a command line that prints a one-line reason and exits with 1 if a run cannot start on this machine. */
    public static CommandLine commandLine(Object command) {
        return new CommandLine(command)
                .setExpandAtFiles(false)
                .setUsageHelpAutoWidth(true)
                .setExecutionExceptionHandler((failure, line, _) -> {
                    if (!(failure instanceof IllegalStateException)) {
                        throw failure;
                    }
                    line.getErr().println(failure.getMessage());
                    return ExitCode.FAILED;
                });
    }

    protected ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    protected void requireAtLeast(String option, double value, long min) {
        if (!(value >= min)) {
            throw usageError("%s must be at least %d.".formatted(option, min));
        }
    }

    protected void requireBetween(String option, double value, long min, long max) {
        if (!(value >= min && value <= max)) {
            throw usageError("%s must be between %d and %d.".formatted(option, min, max));
        }
    }

    public static long orRandom(@Nullable Long seed) {
        return seed == null ? System.nanoTime() & Integer.MAX_VALUE : seed;
    }
}
