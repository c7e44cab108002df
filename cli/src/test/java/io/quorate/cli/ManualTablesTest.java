package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Problem;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.platform.failure.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Checks the manual's tables of commands, exit codes, settings and Redis errors against the code. */
class ManualTablesTest {
    private static final Path COMMAND_LINE = Path.of("../docs/cli.md");
    private static final Path CONFIGURATION = Path.of("../docs/configuration.md");
    private static final Path SEPARATE = Path.of("../docs/separate.md");
    private static final Path ERRORS = Path.of("../docs/problems.md");
    private static final Pattern CODE = Pattern.compile("`([^`\\n]+)`");
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--?[a-z][a-z0-9-]*");
    private static final Pattern COMMAND = Pattern.compile("([a-z-]+)( [a-z][a-z-]*)?( .*)?");

    private final Map<String, CommandLine> commands = commands();

    @Test
    void theCommandTableListsExactlyTheCommands() throws IOException {
        assertThat(rows(COMMAND_LINE, "Command").stream().flatMap(ManualTablesTest::commandsOf))
                .containsExactlyInAnyOrderElementsOf(commands.keySet());
    }

    @Test
    void eachRowMentionsOnlyOptionsOfItsCommand() throws IOException {
        for (List<String> row : rows(COMMAND_LINE, "Command")) {
            Set<String> known = commandsOf(row)
                    .flatMap(command -> optionsOf(Objects.requireNonNull(commands.get(command), command)))
                    .collect(Collectors.toSet());
            assertThat(known).as(row.getFirst()).containsAll(optionsIn(row.get(1)));
        }
    }

    @Test
    void everyOptionOtherThanASettingIsDocumented() throws IOException {
        Set<String> all = commands.values().stream()
                .flatMap(ManualTablesTest::optionsOf)
                .filter(option -> option.startsWith("--"))
                .collect(Collectors.toCollection(TreeSet::new));
        Arrays.stream(Setting.values()).map(Setting::flag).forEach(all::remove);
        all.removeAll(Set.of("--version", "--config", "--output"));

        assertThat(optionsIn(Files.readString(COMMAND_LINE))).containsAll(all);
    }

    @Test
    void theExitCodeTableListsEveryProblem() throws IOException, IllegalAccessException {
        Map<Integer, Set<String>> expected = new TreeMap<>();
        for (var code : ExitCode.class.getFields()) {
            expected.put(code.getInt(null), new TreeSet<>());
        }
        for (Problem problem : Problem.values()) {
            expected.computeIfAbsent(problem.exitCode(), code -> new TreeSet<>())
                    .add(problem.type());
        }

        assertThat(rows(COMMAND_LINE, "Code").stream()
                        .collect(Collectors.toMap(
                                row -> Integer.valueOf(row.getFirst()),
                                row -> codeIn(row.get(2)).collect(Collectors.toSet()))))
                .isEqualTo(expected);
    }

    @Test
    void theRedisErrorTableListsEveryProblem() throws IOException {
        assertThat(rows(ERRORS, "Error").stream()
                        .flatMap(row -> codeIn(row.get(1)).map(problem -> row.getFirst() + " " + problem)))
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(Problem.values())
                        .map(problem -> "`" + problem.redisError() + "` " + problem.type())
                        .toList());
    }

    @Test
    void theSettingsTablesMatchTheDeclarations() throws IOException {
        assertHasTable(CONFIGURATION, Setting.of(Role.NODE), Role.NODE);
        assertHasTable(
                SEPARATE,
                Arrays.stream(Setting.values())
                        .filter(setting -> !setting.appliesTo(Role.NODE))
                        .toList(),
                Role.WORKER);
    }

    @Test
    void theHelpHasTheDefaultsOfItsCommand() {
        assertThat(helpOf("serve", Setting.REDIS_PROFILE)).contains("Default: yes.");
        assertThat(helpOf("worker", Setting.REDIS_PROFILE)).contains("Default: no.");
        assertThat(helpOf("serve", Setting.JOIN)).doesNotContain("Default: no.");
        assertThat(helpOf("controller", Setting.JOIN)).contains("Default: no.");
    }

    private String helpOf(String command, Setting setting) {
        CommandLine line = Objects.requireNonNull(commands.get(command));
        return String.join(" ", line.getCommandSpec().findOption(setting.flag()).description());
    }

    private static void assertHasTable(Path page, List<Setting> settings, Role role) throws IOException {
        StringBuilder table = new StringBuilder("| Setting | Default | Description |\n|---|---|---|\n");
        for (Setting setting : settings) {
            String shown = setting.shownDefault(role);
            table.append("| `%s` | %s | %s |\n"
                    .formatted(
                            setting.variable(),
                            shown.isEmpty() ? "" : "`" + shown + "`",
                            asMarkdown(setting.description())));
        }
        assertThat(Files.readString(page) + "\n")
                .withFailMessage("Replace the table of settings in %s with:%n%n%s", page, table)
                .contains("\n" + table + "\n");
    }

    /** Formats quoted words, names in upper case, and paths or addresses with placeholders as code. */
    private static String asMarkdown(String description) {
        return description
                .replaceAll("(?<!\\w)'([^']+)'", "`$1`")
                .replaceAll("\\b(ADDRESS|HOST|PORT|FLUSH[A-Z]+|[A-Z]+_[A-Z_]+)\\b|\\S+[@<][^\\s,.]+", "`$0`");
    }

    /** Returns all executable commands, including subcommands. */
    private static Map<String, CommandLine> commands() {
        Map<String, CommandLine> commands = new TreeMap<>();
        Main.commandLine().getSubcommands().forEach((first, command) -> {
            commands.put(first, command);
            command.getSubcommands().forEach((second, node) -> commands.put(first + " " + second, node));
        });
        commands.values().removeIf(command -> !(command.getCommand() instanceof Callable));
        return commands;
    }

    /** Returns the commands in the first cell of a row, such as {@code `stop ID`, `start ID`}. */
    private static Stream<String> commandsOf(List<String> row) {
        return codeIn(row.getFirst()).map(command -> COMMAND.matcher(command).replaceFirst("$1$2"));
    }

    private static Stream<String> optionsOf(CommandLine command) {
        return command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .map(OptionSpec::names)
                .flatMap(Arrays::stream);
    }

    private static Set<String> optionsIn(String text) {
        return codeIn(text)
                .flatMap(code -> OPTION.matcher(code).results().map(MatchResult::group))
                .collect(Collectors.toSet());
    }

    private static Stream<String> codeIn(String text) {
        return CODE.matcher(text).results().map(code -> code.group(1));
    }

    /** Returns the rows of all tables on the page whose first column has this heading. */
    private static List<List<String>> rows(Path page, String firstColumn) throws IOException {
        List<String> lines = Files.readAllLines(page);
        return IntStream.range(0, lines.size())
                .filter(line -> lines.get(line).startsWith("| " + firstColumn + " |"))
                .boxed()
                .flatMap(line -> lines.subList(line + 2, lines.size()).stream().takeWhile(row -> row.startsWith("|")))
                .map(row -> List.of(row.substring(2).split(" ?\\| ?", -1)))
                .toList();
    }
}
