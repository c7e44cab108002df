package io.quorate.deploy;

import io.quorate.cli.CommandHelp;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates man pages and shell completions from the same model as {@code --help}. */
record Manuals(CommandLine quorate) {
    @SuppressWarnings("InlineFormatString")
    private static final String ZSH = """
        #compdef quorate
        local -A next=(
        %s)
        local subcommand=quorate word
        for word in ${words[2,CURRENT-1]}; do
            word="$subcommand $word"
            (( ${+next[$word]} )) && subcommand=$word
        done
        compadd -- ${=next[$subcommand]} || _files
        """;

    @SuppressWarnings("InlineFormatString")
    private static final String FISH = """
        function __quorate_at
            set -l subcommand quorate
            for word in (commandline -opc)[2..]
                contains -- "$subcommand $word" %s; and set subcommand "$subcommand $word"
            end
            test "$subcommand" = "$argv"
        end
        """;

    /** Returns the file contents by path. */
    Map<String, String> files() {
        List<CommandSpec> commands = withDescendants(quorate.getCommandSpec()).toList();
        Map<String, String> files = new TreeMap<>();
        commands.forEach(command -> files.put("share/man/man1/" + command.qualifiedName("-") + ".1", page(command)));
        files.put(
                "share/bash-completion/completions/quorate",
                AutoComplete.bash("quorate", quorate).replaceFirst("#!.*\n", ""));
        files.put("share/zsh/vendor-completions/_quorate", ZSH.formatted(joined(commands.stream(), Manuals::zsh)));
        files.put(
                "share/fish/vendor_completions.d/quorate.fish",
                FISH.formatted(joined(commands.stream(), command -> " '" + command.qualifiedName() + "'"))
                        + joined(commands.stream(), Manuals::fish));
        return files;
    }

    private static Stream<CommandSpec> withDescendants(CommandSpec command) {
        return Stream.concat(Stream.of(command), children(command).flatMap(Manuals::withDescendants));
    }

    private static Stream<CommandSpec> children(CommandSpec command) {
        return command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(each -> !each.usageMessage().hidden());
    }

    private static Stream<OptionSpec> options(CommandSpec command) {
        return command.options().stream().filter(option -> !option.hidden());
    }

    private static String summary(CommandSpec command) {
        return command.usageMessage().description()[0].formatted();
    }

    private static String page(CommandSpec command) {
        String name = command.qualifiedName("-");
        return ".TH " + name.toUpperCase(Locale.ROOT) + " 1\n.ad l\n"
                + section("NAME", roff(name + " - " + summary(command)))
                + section(
                        "SYNOPSIS",
                        roff(command.qualifiedName() + " [OPTIONS]"
                                + joined(command.positionalParameters().stream(), each -> " " + each.paramLabel())
                                + (command.subcommands().isEmpty() ? "" : " [COMMAND]")))
                + section(
                        "DESCRIPTION",
                        joined(
                                Stream.of(command.usageMessage().description()),
                                text -> ".PP\n" + roff(text.formatted())))
                + section(
                        "COMMANDS",
                        joined(children(command), each -> item(each.qualifiedName("-") + "(1)", summary(each))))
                + section(
                        "OPTIONS",
                        joined(
                                Stream.<ArgSpec>concat(command.positionalParameters().stream(), options(command)),
                                each -> item(label(each), String.join(" ", each.description()))))
                + section(
                        "EXAMPLES", ".nf\n" + joined(CommandHelp.examples(command).stream(), Manuals::roff) + ".fi\n");
    }

    private static String label(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? String.join(", ", option.names()) + (option.arity().max() > 0 ? " " + option.paramLabel() : "")
                : argument.paramLabel();
    }

    private static String section(String title, String body) {
        return body.isEmpty() ? "" : ".SH " + title + "\n" + body;
    }

    private static String item(String label, String text) {
        return ".TP\n.B " + roff(label) + roff(text);
    }

    private static String roff(String text) {
        return text.replace("\\", "\\e").replace("-", "\\-").replaceAll("(?m)^[.']", "\\\\&$0") + "\n";
    }

    private static String zsh(CommandSpec command) {
        return "    '" + command.qualifiedName() + "' '" + joined(children(command), each -> " " + each.name())
                + joined(options(command), each -> " " + each.longestName()) + "'\n";
    }

    private static String fish(CommandSpec command) {
        String complete = "complete -c quorate -n '__quorate_at " + command.qualifiedName() + "' ";
        return joined(children(command), each -> complete + "-f -a " + each.name() + described(summary(each)))
                + joined(
                        options(command),
                        each -> complete + "-l " + each.longestName().substring(2)
                                + described(String.join(" ", each.description())));
    }

    private static String described(String text) {
        return " -d '" + text.replaceAll("['\\\\]", "\\\\$0") + "'\n";
    }

    private static <T> String joined(Stream<T> all, Function<T, String> text) {
        return all.map(text).collect(Collectors.joining());
    }
}
