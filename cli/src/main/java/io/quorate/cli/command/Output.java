package io.quorate.cli.command;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** The {@code --output} option, and the printing of results as text or JSON. */
public final class Output {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "text|json",
            description = "Output format: text, or json for one JSON object per line. Default: text.")
    private Format format = Format.text;

    enum Format {
        text,
        json
    }

    public boolean isJson() {
        return format == Format.json;
    }

    /** Formats a size, as in {@code 1,024.0 MiB}. */
    public static String size(long bytes) {
        return String.format(Locale.ROOT, "%,.1f MiB", bytes / (double) (1 << 20));
    }

    /** Prints one result in the selected format. */
    public void print(String text, Object json) {
        line(isJson() ? JsonMapper.shared().writeValueAsString(json) : text);
    }

    /** Whether stdout can no longer be written, as in {@code quorate watch | head}. */
    public boolean isClosed() {
        return spec.commandLine().getOut().checkError() || System.out.checkError();
    }

    /** Prints an event as a line of text, or as a JSON object with the event's name. */
    public void event(String event, String text) {
        print(text, Map.of("event", event, "line", text));
    }

    /** Prints a line regardless of the format. */
    public void line(String text) {
        write(spec.commandLine().getOut(), text + System.lineSeparator());
    }

    /** Prints a progress line, which overwrites the previous one if {@code inPlace} is set. */
    public void progress(String text, boolean inPlace) {
        write(spec.commandLine().getOut(), inPlace ? "\r" + text : text + System.lineSeparator());
    }

    /** Prints a message to stderr. */
    public void note(String text) {
        write(spec.commandLine().getErr(), text + System.lineSeparator());
    }

    /** Overwrites the current line of stderr. */
    public void noteInPlace(String text) {
        write(spec.commandLine().getErr(), "\r" + text);
    }

    private static void write(PrintWriter stream, String text) {
        stream.print(text);
        stream.flush();
    }
}
