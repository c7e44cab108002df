package io.quorate.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;

/** Runs the command line in this process and captures its output. */
final class CommandRun {
    final StringWriter printed = new StringWriter();
    final StringWriter errors = new StringWriter();

    /** Returns the exit code. */
    int run(String[] words, String... more) {
        String[] arguments = Stream.concat(Stream.of(words), Stream.of(more)).toArray(String[]::new);
        return Main.commandLineFor(arguments)
                .setErr(new PrintWriter(errors, true))
                .setOut(new PrintWriter(printed, true))
                .execute(arguments);
    }
}
