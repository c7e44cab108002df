package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.platform.failure.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Help, examples and usage errors. */
class HelpTest {
    /** Shared, because it takes a tenth of a second to build. */
    private static final CommandLine ALL_COMMANDS = Main.commandLine();

    @ParameterizedTest
    @CsvSource({"up, CLUSTER", "controller, CONTROLLER", "worker, WORKER"})
    void helpListsEverySettingWithItsVariableAndItsDefault(String command, Role role) {
        String help = help(command).replaceAll("\\s+", " ");

        for (Setting setting : Setting.of(role)) {
            assertThat(help)
                    .contains(setting.flag() + (setting == Setting.REDIS_PROFILE ? "[=VALUE]" : "=VALUE"))
                    .contains(setting.description())
                    .contains("Variable: " + setting.variable() + ".");
            if (!setting.defaultValue().isEmpty()) {
                assertThat(help)
                        .contains("Default: " + setting.defaultValue() + ". Variable: " + setting.variable() + ".");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "up",
                "down",
                "stop",
                "start",
                "kill",
                "pause",
                "resume",
                "controller",
                "worker",
                "put",
                "get",
                "add",
                "expire",
                "del",
                "keys",
                "scan",
                "del-prefix",
                "batch",
                "watch",
                "export",
                "import",
                "map",
                "status",
                "config",
                "demo",
                "simulate"
            })
    void everyCommandSupportsJsonOutput(String command) {
        assertThat(help(command)).contains("--output");
    }

    static Stream<String> visibleCommands() {
        return withDescendants(ALL_COMMANDS.getCommandSpec()).map(CommandSpec::qualifiedName);
    }

    private static Stream<CommandSpec> withDescendants(CommandSpec command) {
        return Stream.concat(
                Stream.of(command),
                command.subcommands().values().stream()
                        .map(CommandLine::getCommandSpec)
                        .filter(child -> !child.usageMessage().hidden())
                        .flatMap(HelpTest::withDescendants));
    }

    @Test
    void helpTxtDescribesExactlyTheVisibleCommands() {
        assertThat(CommandHelp.ENTRIES.keySet())
                .containsExactlyInAnyOrderElementsOf(visibleCommands().toList());
    }

    @Test
    void theOverviewListsEveryCommandInAGroup() {
        String commands = run(ExitCode.OK, "help").split("\nCommands:\n", 2)[1];

        assertThat(commands).startsWith("\nServer\n  serve ").contains("\nKeys\n  put ");
        CommandHelp.ENTRIES.entrySet().stream().skip(1).forEach(entry -> {
            assertThat(commands).contains("\n  " + entry.getKey().split(" ", 3)[1] + " ");
            assertThat(entry.getValue().group()).isNotEmpty();
        });
    }

    @ParameterizedTest
    @MethodSource("visibleCommands")
    void everyCommandShowsExamplesThatParse(String name) {
        StringWriter printed = new StringWriter();
        String[] request = name.replaceFirst("quorate", "help").split(" ");
        assertThat(ALL_COMMANDS.setOut(new PrintWriter(printed, true)).execute(request))
                .isZero();
        String help = printed.toString();
        List<String> examples = help.replaceAll("\\\\\n +", "")
                .lines()
                .filter(line -> line.startsWith("  $ "))
                .map(line -> line.substring("  $ ".length()))
                .toList();

        assertThat(help).startsWith("Usage: " + name + " ");
        assertThat(examples).anyMatch(example -> example.startsWith(name));
        for (String example : examples) {
            // A space between single quotes belongs to its argument.
            String[] arguments = example.substring("quorate ".length()).split(" (?=[^']*('[^']*'[^']*)*$)");
            Main.commandLineFor(arguments).parseArgs(arguments);
        }
    }

    @Test
    void helpAndVersionMatchTheirOptions() {
        assertThat(run(ExitCode.OK, "help backup start")).isEqualTo(run(ExitCode.OK, "backup start --help"));
        assertThat(run(ExitCode.OK, "version")).startsWith("quorate ").isEqualTo(run(ExitCode.OK, "--version"));
        assertThat(Subcommand.neededFor("help", "put")).contains(Subcommand.PUT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        set k v              | Unknown command 'quorate set'. Did you mean 'quorate put'?
        INCR k               | Unknown command 'quorate INCR'. Did you mean 'quorate add'?
        member list          | Unknown command 'quorate member'. Did you mean 'quorate controller list'?
        user add alice       | Unknown command 'quorate user add'. Did you mean 'quorate user set'?
        stauts               | Unknown command 'quorate stauts'. Did you mean 'quorate status'?
        help set             | Unknown command 'quorate set'. Did you mean 'quorate put'?
        fly                  | Unknown command 'quorate fly'. See 'quorate --help'.
        up --wrokers 3       | Unknown option '--wrokers'. Did you mean '--workers'?
        put k v --tll=5s     | Unknown option '--tll'. Did you mean '--ttl'?
        get k --zebra        | Unknown option '--zebra'. See 'quorate get --help'.
        get a b              | Unexpected argument 'b'. Example: quorate get user:1
        get                  | Missing required parameter: 'KEY'. Example: quorate get user:1
        """)
    void aUsageErrorIsOneLineWithASuggestion(String line, String expected) {
        assertThat(run(ExitCode.USAGE, line).lines()).containsExactly(expected);
    }

    /** Returns stdout on success, otherwise stderr. */
    private static String run(int exitCode, String line) {
        CommandRun command = new CommandRun();
        assertThat(command.run(line.split(" "))).isEqualTo(exitCode);
        return (exitCode == ExitCode.OK ? command.printed : command.errors).toString();
    }

    private static String help(String command) {
        StringWriter text = new StringWriter();
        CommandLine line =
                Main.commandLineFor(command).setOut(new PrintWriter(text)).setUsageHelpWidth(200);
        assertThat(line.execute(command, "--help")).isZero();
        return text.toString();
    }
}
