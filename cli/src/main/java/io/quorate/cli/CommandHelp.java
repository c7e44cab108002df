package io.quorate.cli;

import io.quorate.platform.files.Resources;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Adds examples and command groups to picocli's help. They come from {@code help.txt}, which is read only when help or a
 * usage error is shown:
 *
 * <pre>
 * [Group heading]
 * quorate put | set, setex      a command, and the names from other tools for which it is suggested
 *   # A comment                 indented lines are shown as they are
 *   $ quorate put key value
 * </pre>
 */
public final class CommandHelp extends Help {
    /** By qualified command name, in the order in which the help lists them. */
    static final Map<String, Entry> ENTRIES = read();

    record Entry(String group, List<String> synonyms, List<String> examples) {}

    CommandHelp(CommandSpec command, ColorScheme colors) {
        super(command, colors);
    }

    private static Map<String, Entry> read() {
        Map<String, Entry> entries = new LinkedHashMap<>();
        String group = "";
        List<String> examples = new ArrayList<>();
        for (String line : Resources.text(CommandHelp.class, "help.txt").lines().toList()) {
            if (line.startsWith("[")) {
                group = line.substring(1, line.length() - 1);
            } else if (line.startsWith("quorate")) {
                List<String> names = List.of(line.split(" \\| |, "));
                examples = new ArrayList<>();
                entries.put(names.getFirst(), new Entry(group, names.subList(1, names.size()), examples));
            } else if (line.startsWith(" ")) {
                examples.add(line);
            }
        }
        return entries;
    }

    /** Returns the indented lines of the command's examples; none for a hidden command. */
    public static List<String> examples(CommandSpec command) {
        return Optional.ofNullable(ENTRIES.get(command.qualifiedName()))
                .map(Entry::examples)
                .orElse(List.of());
    }

    @Override
    public String synopsis(int headingLength) {
        return abbreviatedSynopsis();
    }

    @Override
    public String description(Object... parameters) {
        String examples =
                examples(commandSpec()).stream().map(line -> line + "\n").collect(Collectors.joining());
        return super.description(parameters) + (examples.isEmpty() ? "" : "\nExamples:\n" + examples) + "\n";
    }

    @Override
    public String optionListHeading(Object... parameters) {
        return "Options:\n";
    }

    @Override
    public String parameterListHeading(Object... parameters) {
        return commandSpec().positionalParameters().isEmpty() ? "" : "Arguments:\n";
    }

    @Override
    public String commandListHeading(Object... parameters) {
        return subcommands().isEmpty() ? "" : "\nCommands:\n";
    }

    @Override
    public String commandList() {
        if (commandSpec().parent() != null) {
            return super.commandList();
        }
        Map<String, Map<String, Help>> groups = new LinkedHashMap<>();
        ENTRIES.forEach((name, entry) -> subcommands().forEach((subcommand, help) -> {
            if (help.commandSpec().qualifiedName().equals(name)) {
                groups.computeIfAbsent(entry.group(), _ -> new LinkedHashMap<>())
                        .put(subcommand, help);
            }
        }));
        StringBuilder text = new StringBuilder();
        groups.forEach((group, commands) -> text.append("\n" + group + "\n" + commandList(commands)));
        return text + "\nRun 'quorate help COMMAND' for the options and examples of a command.\n";
    }
}
