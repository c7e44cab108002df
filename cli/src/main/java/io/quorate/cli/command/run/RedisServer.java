package io.quorate.cli.command.run;

import io.quorate.api.Problem;
import io.quorate.cli.command.PrintingCommand;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.node.redisconf.Daemon;
import io.quorate.node.redisconf.NodeSettings;
import io.quorate.node.redisconf.OtherPorts;
import io.quorate.node.redisconf.OwnSettings;
import io.quorate.node.redisconf.RedisConf;
import io.quorate.node.redisconf.ServiceProcess;
import io.quorate.node.redisconf.TakeoverCheck;
import io.quorate.node.wiring.Release;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.failure.StartupException;
import io.quorate.redis.KeylessCommands;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Stack;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;

/** {@code quorate redis-server}: {@code serve} with the configuration of Redis. */
@Command(
        name = "redis-server",
        preprocessor = RedisServer.Verbatim.class,
        description = {
            "Runs one node like 'serve', with the configuration and the files of Redis or Valkey.",
            "Any directive can be given as --NAME VALUE, and the options below also as lines of the file."
                    + " See docs/redis-server.md."
        })
public final class RedisServer extends PrintingCommand {
    private static final String CHECK = "--check";

    @Parameters(
            paramLabel = "ARGUMENT",
            description = "A redis.conf, or - for standard input, and then directives such as --port 6380.")
    private List<String> arguments = List.of();

    /** Takes the arguments away from picocli, because Redis has its own syntax. */
    static final class Verbatim implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete")
        public boolean preprocess(
                Stack<String> remaining, CommandSpec spec, ArgSpec argument, Map<String, Object> info) {
            if (!remaining.isEmpty() && !Set.of("-h", "--help").contains(remaining.peek())) {
                ((RedisServer) spec.userObject()).arguments = List.copyOf(remaining.reversed());
                remaining.clear();
            }
            return false;
        }
    }

    /** Lists Quorate's own settings in the help. */
    public static void addOptions(CommandSpec spec) {
        spec.remove(spec.findOption("--output"));
        spec.addOption(OptionSpec.builder(CHECK)
                .description(
                        "Reports what a start would refuse or ignore, and how long it would take. It changes nothing, so Redis may run.")
                .build());
        OwnSettings.byName()
                .forEach((name, setting) -> spec.addOption(OptionSpec.builder("--" + name)
                        .paramLabel("VALUE")
                        .type(String.class)
                        .description(describe(setting) + " Variable: " + OwnSettings.variable(name) + ".")
                        .build()));
    }

    private static String describe(Setting setting) {
        return switch (setting) {
            case PORT ->
                "First HTTP port; the peer ports are 1000 higher. Default: 8000 for port 6379, 8010 for 6380, and so on.";
            case HOST -> "Address of the HTTP, peer and Sentinel ports. Default: as for bind.";
            case DATA_DIR -> "Data directory. Default: quorate in Redis's dir.";
            default -> setting.description().replace("%", "%%");
        };
    }

    @Override
    public Integer call() throws InvalidSettingsException, StartupException, InterruptedException {
        if (!arguments.isEmpty() && Set.of("-v", "--version").contains(arguments.getFirst())) {
            out.line("Redis server v=" + KeylessCommands.REDIS_VERSION + " quorate=" + Release.SOFTWARE.version());
            return ExitCode.OK;
        }
        if (arguments.contains(CHECK)) {
            return check();
        }
        RedisConf config = RedisConf.read(
                arguments, System.getenv(), System.in, Path.of("").toAbsolutePath());
        NodeSettings settings = new NodeSettings(config, Foreground.inImage());
        SettingFlags.configureLogging(settings.given());
        NodeConfig node = settings.config();
        ServiceProcess process = new ServiceProcess(config, System.getenv(), out::line);
        if (process.daemonizes()) {
            return Daemon.start(arguments, config.standardInput(), out::line);
        }
        process.beginLog();
        if (!arguments.isEmpty() && !arguments.getFirst().startsWith("-")) {
            // INFO shows it.
            System.setProperty(
                    "quorate.config.file",
                    Path.of(arguments.getFirst()).toAbsolutePath().toString());
        }
        try {
            return Foreground.run(node, out, process);
        } catch (InvalidSettingsException e) {
            throw new InvalidSettingsException(OwnSettings.withFlags(String.valueOf(e.getMessage())));
        } catch (StartupException e) {
            throw new StartupException(OwnSettings.withFlags(e.getMessage() + OtherPorts.remedy(e, node)), e);
        }
    }

    private int check() throws InvalidSettingsException {
        // The configuration's own log is Redis's file.
        SettingFlags.configureLogging(Settings.of(Role.NODE, Map.of()));
        TakeoverCheck.Report report = TakeoverCheck.run(
                arguments.stream().filter(each -> !each.equals(CHECK)).toList(),
                System.getenv(),
                System.in,
                Path.of("").toAbsolutePath(),
                Foreground.inImage());
        report.lines().forEach(out::line);
        return report.problems() == 0 ? ExitCode.OK : Problem.CONDITION_FAILED.exitCode();
    }

    /** Runs the command outside of the command line's tree. */
    static void execute(String... arguments) {
        CommandLine command = new CommandLine(new RedisServer());
        addOptions(command.getCommandSpec());
        command.execute(arguments);
    }
}
