package io.quorate.deploy;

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

/** Manual pages and completions, made of what {@code --help} says. */
record Manuals(CommandLine quorate) {
    @SuppressWarnings("InlineFormatString")
    private static final String ZSH = """
        #compdef quorate
        local -A next=(
        %s)
        local verb=quorate word
        for word in ${words[2,CURRENT-1]}; do
            word="$verb $word"
            (( ${+next[$word]} )) && verb=$word
        done
        compadd -- ${=next[$verb]} || _files
        """;

    @SuppressWarnings("InlineFormatString")
    private static final String FISH = """
        function __quorate_at
            set -l verb quorate
            for word in (commandline -opc)[2..]
                contains -- "$verb $word" %s; and set verb "$verb $word"
            end
            test "$verb" = "$argv"
        end
        """;

    /** Contents by path. */
    Map<String, String> files() {
        List<CommandSpec> verbs = withAllBelow(quorate.getCommandSpec()).toList();
        Map<String, String> files = new TreeMap<>();
        verbs.forEach(verb -> files.put("share/man/man1/" + verb.qualifiedName("-") + ".1", page(verb)));
        files.put(
                "share/bash-completion/completions/quorate",
                AutoComplete.bash("quorate", quorate).replaceFirst("#!.*\n", ""));
        files.put("share/zsh/vendor-completions/_quorate", ZSH.formatted(joined(verbs.stream(), Manuals::zsh)));
        files.put(
                "share/fish/vendor_completions.d/quorate.fish",
                FISH.formatted(joined(verbs.stream(), verb -> " '" + verb.qualifiedName() + "'"))
                        + joined(verbs.stream(), Manuals::fish));
        return files;
    }

    private static Stream<CommandSpec> withAllBelow(CommandSpec verb) {
        return Stream.concat(Stream.of(verb), below(verb).flatMap(Manuals::withAllBelow));
    }

    private static Stream<CommandSpec> below(CommandSpec verb) {
        return verb.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(each -> !each.usageMessage().hidden());
    }

    private static Stream<OptionSpec> options(CommandSpec verb) {
        return verb.options().stream().filter(option -> !option.hidden());
    }

    private static String summary(CommandSpec verb) {
        return verb.usageMessage().description()[0].formatted();
    }

    private static String page(CommandSpec verb) {
        String name = verb.qualifiedName("-");
        return ".TH " + name.toUpperCase(Locale.ROOT) + " 1\n.ad l\n"
                + section("NAME", roff(name + " - " + summary(verb)))
                + section(
                        "SYNOPSIS",
                        roff(verb.qualifiedName() + " [OPTIONS]"
                                + joined(verb.positionalParameters().stream(), each -> " " + each.paramLabel())
                                + (verb.subcommands().isEmpty() ? "" : " [VERB]")))
                + section(
                        "DESCRIPTION",
                        joined(Stream.of(verb.usageMessage().description()), text -> ".PP\n" + roff(text.formatted())))
                + section("VERBS", joined(below(verb), each -> item(each.qualifiedName("-") + "(1)", summary(each))))
                + section(
                        "OPTIONS",
                        joined(
                                Stream.<ArgSpec>concat(verb.positionalParameters().stream(), options(verb)),
                                each -> item(label(each), String.join(" ", each.description()))));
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

    private static String zsh(CommandSpec verb) {
        return "    '" + verb.qualifiedName() + "' '" + joined(below(verb), each -> " " + each.name())
                + joined(options(verb), each -> " " + each.longestName()) + "'\n";
    }

    private static String fish(CommandSpec verb) {
        String complete = "complete -c quorate -n '__quorate_at " + verb.qualifiedName() + "' ";
        return joined(below(verb), each -> complete + "-f -a " + each.name() + described(summary(each)))
                + joined(
                        options(verb),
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
