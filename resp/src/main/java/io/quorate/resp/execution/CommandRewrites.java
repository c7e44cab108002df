package io.quorate.resp.execution;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Applies RENAMED_COMMANDS, SEARCH_DIALECT and SEARCH_SCORER to the commands of clients and scripts. Immutable. */
public final class CommandRewrites {
    private static final String DEFAULT_SCORER = "TFIDF";

    private static final Set<String> QUERIES =
            Set.of("FT.SEARCH", "FT.AGGREGATE", "FT.EXPLAIN", "FT.EXPLAINCLI", "FT.PROFILE");

    /** A query's options follow the command, the index and the query string. */
    private static final int FIRST_OPTION = 3;

    /** The command that a name stands for; empty for a name that is no longer one. */
    private final Map<String, Optional<String>> commands = new HashMap<>();

    /** The options that every query gets. */
    private final List<Bytes> defaults = new ArrayList<>();

    /** Returns the defaults as CONFIG GET shows them. */
    public final Map<String, String> parameters;

    private final int maxNameBytes;

    /** @param renames words such as {@code CONFIG=other} and {@code KEYS=}, which apply in their order */
    public CommandRewrites(String renames, int dialect, String scorer) {
        String scorerName = scorer.toUpperCase(Locale.ROOT);
        if (dialect != 1) {
            defaults.addAll(List.of(Bytes.utf8("DIALECT"), Bytes.utf8(Integer.toString(dialect))));
        }
        if (!scorerName.equals(DEFAULT_SCORER)) {
            defaults.addAll(List.of(Bytes.utf8("SCORER"), Bytes.utf8(scorerName)));
        }
        this.parameters =
                Map.of("search-default-dialect", Integer.toString(dialect), "search-default-scorer", scorerName);
        this.maxNameBytes = Bytes.utf8(renames).length() + "FT.EXPLAINCLI".length();
        for (String rename : renames.isBlank() ? new String[0] : renames.strip().split("\\s+", -1)) {
            String[] names = Arguments.keyword(Bytes.utf8(rename)).split("=", 2);
            Optional<String> command = commands.getOrDefault(names[0], Optional.of(names[0]));
            commands.put(names[0], Optional.empty());
            if (names.length == 2 && !names[1].isEmpty()) {
                commands.put(names[1], command);
            }
        }
    }

    /**
     * Returns the command to run, or empty if the name is unknown now.
     *
     * @param isLoading whether it comes from Redis's files, which have both the new and the original names
     */
    public Optional<Arguments> apply(Arguments given, boolean isLoading) {
        if ((commands.isEmpty() && defaults.isEmpty()) || given.at(0).length() > maxNameBytes) {
            return Optional.of(given);
        }
        String name = given.keyword(0);
        return commands.getOrDefault(name, Optional.of(name))
                .or(() -> Optional.of(name).filter(_ -> isLoading))
                .map(command -> rewrite(given, command));
    }

    /** The defaults come first, so that the options of the query override them. */
    private Arguments rewrite(Arguments given, String command) {
        int first = command.equals("FT.PROFILE") && given.count() > FIRST_OPTION
                ? FIRST_OPTION + (given.keyword(FIRST_OPTION).equals("LIMITED") ? 3 : 2)
                : FIRST_OPTION;
        boolean needsDefaults = !defaults.isEmpty() && QUERIES.contains(command) && given.count() >= first;
        if (!needsDefaults && command.equals(given.keyword(0))) {
            return given;
        }
        List<Bytes> argv = new ArrayList<>(given.argv());
        argv.set(0, Bytes.utf8(command.toLowerCase(Locale.ROOT)));
        if (needsDefaults) {
            argv.addAll(first, defaults);
        }
        return new Arguments(argv);
    }
}
