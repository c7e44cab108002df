package io.quorate.cli;

import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.text.Printable;
import io.quorate.platform.text.Sentence;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Describes an invalid command line in one line, with a suggestion. */
final class UsageErrors {
    private static final int MAX_TYPOS = 2;

    private UsageErrors() {}

    static int report(ParameterException error) {
        error.getCommandLine().getErr().println(Printable.of(describe(error)));
        error.getCommandLine().getErr().flush();
        return ExitCode.USAGE;
    }

    private static String describe(ParameterException error) {
        CommandSpec command = error.getCommandLine().getCommandSpec();
        // A mistyped option often surfaces as a missing one, so unmatched arguments are reported first.
        List<String> unmatched = error instanceof UnmatchedArgumentException known
                ? known.getUnmatched()
                : error.getCommandLine().getUnmatchedArguments();
        if (unmatched.isEmpty()) {
            String message =
                    Sentence.terminated(String.valueOf(error.getMessage()).replaceFirst("^Error: ", ""));
            return message + (error instanceof MissingParameterException ? example(command) : seeHelp(command));
        }
        String first = unmatched.getFirst();
        if (first.matches("--?[A-Za-z].*")) {
            return unknownOption(command, first.split("=", 2)[0]);
        }
        return command.subcommands().isEmpty()
                ? "Unexpected argument '" + first + "'." + example(command)
                : unknownCommand(command, first);
    }

    private static String unknownOption(CommandSpec command, String name) {
        List<String> visible = command.options().stream()
                .filter(option -> !option.hidden())
                .map(option -> option.longestName())
                .toList();
        String hint = command.parent() == null ? " Options go after the command." : "";
        return "Unknown option '" + name + "'."
                + closest(name, visible).map(UsageErrors::didYouMean).orElse(hint + seeHelp(command));
    }

    static String unknownCommand(CommandSpec parent, String input) {
        String prefix = parent.qualifiedName() + " ";
        String typed = (prefix + input).toLowerCase(Locale.ROOT).substring("quorate ".length());
        List<String> visible = parent.subcommands().keySet().stream()
                .filter(name -> CommandHelp.ENTRIES.containsKey(prefix + name))
                .toList();
        return "Unknown command '" + prefix + input + "'."
                + CommandHelp.ENTRIES.entrySet().stream()
                        .filter(entry -> entry.getValue().synonyms().contains(typed))
                        .map(entry -> entry.getKey())
                        .findFirst()
                        .or(() -> closest(input, visible).map(name -> prefix + name))
                        .map(UsageErrors::didYouMean)
                        .orElse(seeHelp(parent));
    }

    private static String didYouMean(String suggestion) {
        return " Did you mean '" + suggestion + "'?";
    }

    private static String seeHelp(CommandSpec command) {
        return " See '" + command.qualifiedName() + " --help'.";
    }

    private static String example(CommandSpec command) {
        return CommandHelp.examples(command).stream()
                .filter(line -> line.startsWith("  $ ") && !line.endsWith("\\"))
                .findFirst()
                .map(line -> " Example: " + line.substring("  $ ".length()))
                .orElse(seeHelp(command));
    }

    /** Returns the name that the input misspells or abbreviates. Short names tolerate fewer typos. */
    private static Optional<String> closest(String input, Collection<String> names) {
        String typed = bare(input.toLowerCase(Locale.ROOT));
        int maxTypos = Math.min(MAX_TYPOS, typed.length() / 3);
        return names.stream()
                .filter(name -> distance(typed, bare(name)) <= maxTypos
                        || (maxTypos > 0 && bare(name).startsWith(typed)))
                .min(Comparator.comparingInt(name -> distance(typed, bare(name))));
    }

    private static String bare(String name) {
        return name.replaceFirst("^-+", "");
    }

    /** The edit distance, in which swapping two adjacent characters counts as one edit. */
    private static int distance(String a, String b) {
        int[][] edits = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int replace = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(replace, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[a.length()][b.length()];
    }
}
