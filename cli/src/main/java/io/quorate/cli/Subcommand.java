package io.quorate.cli;

import io.quorate.cli.command.access.CertCommands;
import io.quorate.cli.command.access.RoleCommands;
import io.quorate.cli.command.access.SecretCommand;
import io.quorate.cli.command.access.TokenCommands;
import io.quorate.cli.command.access.UserCommands;
import io.quorate.cli.command.access.WhoAmICommand;
import io.quorate.cli.command.admin.CompactCommand;
import io.quorate.cli.command.admin.ConfigCommand;
import io.quorate.cli.command.admin.DatabaseCommands;
import io.quorate.cli.command.admin.DemoCommand;
import io.quorate.cli.command.admin.DrainCommand;
import io.quorate.cli.command.admin.EventsCommand;
import io.quorate.cli.command.admin.ForgetCommand;
import io.quorate.cli.command.admin.MapCommand;
import io.quorate.cli.command.admin.RolloutCommand;
import io.quorate.cli.command.admin.SalvageCommand;
import io.quorate.cli.command.admin.StatusCommand;
import io.quorate.cli.command.admin.TopCommand;
import io.quorate.cli.command.admin.UpgradeCommand;
import io.quorate.cli.command.backup.BackupCommands;
import io.quorate.cli.command.backup.HistoryCommand;
import io.quorate.cli.command.backup.RestoreCommand;
import io.quorate.cli.command.key.BatchCommand;
import io.quorate.cli.command.key.DeletePrefixCommand;
import io.quorate.cli.command.key.KeyCommands;
import io.quorate.cli.command.key.LockCommand;
import io.quorate.cli.command.key.ScanCommand;
import io.quorate.cli.command.key.SearchCommands;
import io.quorate.cli.command.key.WatchCommand;
import io.quorate.cli.command.key.WriteCommands;
import io.quorate.cli.command.migrate.MigrateCommands;
import io.quorate.cli.command.run.Down;
import io.quorate.cli.command.run.Lab;
import io.quorate.cli.command.run.NodeCommand;
import io.quorate.cli.command.run.RedisServer;
import io.quorate.cli.command.run.ServerCommand;
import io.quorate.cli.command.run.SettingFlags;
import io.quorate.cli.command.run.Simulate;
import io.quorate.cli.command.run.TestHost;
import io.quorate.cli.command.run.Up;
import io.quorate.cli.command.transfer.ExportCommand;
import io.quorate.cli.command.transfer.ImportCommand;
import io.quorate.cli.command.transfer.MirrorCommand;
import io.quorate.node.config.Role;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;

/** The top-level commands. Their groups and examples are in {@code help.txt}; see {@link CommandHelp}. */
enum Subcommand {
    SERVE(
            ServerCommand.class,
            "Runs one node, with Redis on port 6379, until SIGTERM or Ctrl-C.",
            "It creates a cluster of its own, or joins the one that --join names."),
    REDIS_SERVER(RedisServer.class),
    UP(Up.class),
    DOWN(Down.class),
    STOP(NodeCommand.class, "Shuts down a node gracefully."),
    START(NodeCommand.class, "Starts a stopped node."),
    KILL(NodeCommand.class, "Kills a node (SIGKILL). Requires 'up --processes'."),
    PAUSE(NodeCommand.class, "Pauses a node (SIGSTOP). Requires 'up --processes'."),
    RESUME(NodeCommand.class, "Resumes a paused node (SIGCONT). Requires 'up --processes'."),
    CONTROLLER(ServerCommand.Controller.class),
    WORKER(ServerCommand.class, "Runs one worker in the foreground until SIGTERM or Ctrl-C."),
    PUT(WriteCommands.Put.class),
    GET(KeyCommands.Get.class),
    ADD(WriteCommands.Add.class),
    EXPIRE(WriteCommands.Expire.class),
    DEL(WriteCommands.Del.class),
    KEYS(KeyCommands.Keys.class),
    SCAN(ScanCommand.class),
    SEARCH(SearchCommands.Search.class),
    INDEXES(SearchCommands.Indexes.class),
    DEL_PREFIX(DeletePrefixCommand.class),
    BATCH(BatchCommand.class),
    WATCH(WatchCommand.class),
    LOCK(LockCommand.class),
    EXPORT(ExportCommand.class),
    IMPORT(ImportCommand.class),
    MIGRATE(MigrateCommands.class),
    MIRROR(MirrorCommand.class),
    BACKUP(BackupCommands.class),
    RESTORE(RestoreCommand.class),
    HISTORY(HistoryCommand.class),
    MAP(MapCommand.class),
    STATUS(StatusCommand.class),
    EVENTS(EventsCommand.class),
    TOP(TopCommand.class),
    CONFIG(ConfigCommand.class),
    DATABASE(DatabaseCommands.class),
    COMPACT(CompactCommand.class),
    DRAIN(DrainCommand.class),
    FORGET(ForgetCommand.class),
    SALVAGE(SalvageCommand.class),
    UPGRADE(UpgradeCommand.class),
    ROLLOUT(RolloutCommand.class),
    USER(UserCommands.class),
    ROLE(RoleCommands.class),
    TOKEN(TokenCommands.class),
    WHOAMI(WhoAmICommand.class),
    SECRET(SecretCommand.class),
    CERT(CertCommands.class),
    DEMO(DemoCommand.class),
    LAB(Lab.class),
    SIMULATE(Simulate.class),
    TEST_HOST(TestHost.class),
    HELP(HelpCommand.class),
    VERSION(VersionCommand.class);

    private final Class<?> command;
    private final String description;

    /** @param description for a class that serves several commands, and therefore has none of its own */
    Subcommand(Class<?> command, String... description) {
        this.command = command;
        this.description = String.join("\n", description);
    }

    private String commandName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the commands that must be loaded for these arguments. Loading only the invoked one shortens startup. */
    static List<Subcommand> neededFor(String... arguments) {
        if (List.of(arguments).equals(List.of("--version"))) {
            return List.of();
        }
        return Arrays.stream(values())
                .filter(command -> command != HELP
                        && arguments.length > 0
                        && command.commandName().equals(arguments[0]))
                .findFirst()
                .map(List::of)
                .orElseGet(() -> List.of(values()));
    }

    void addTo(CommandLine root) {
        CommandLine line = new CommandLine(command);
        if (!description.isEmpty()) {
            line.setCommandName(commandName()).getCommandSpec().usageMessage().description(description.split("\n"));
        }
        switch (this) {
            case SERVE -> SettingFlags.addTo(line.getCommandSpec(), Role.NODE);
            case REDIS_SERVER -> RedisServer.addOptions(line.getCommandSpec());
            case UP -> SettingFlags.addTo(line.getCommandSpec(), Role.CLUSTER);
            case CONTROLLER -> SettingFlags.addTo(line.getCommandSpec(), Role.CONTROLLER);
            case WORKER -> SettingFlags.addTo(line.getCommandSpec(), Role.WORKER);
            default -> {}
        }
        root.addSubcommand(commandName(), line);
    }
}
