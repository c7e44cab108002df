package io.quorate.cli.command.admin;

import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.CommandGroup;
import io.quorate.cli.command.DatabaseOption;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.RemoteCommand;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.key.BulkClient;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.http.controller.AdminApi;
import io.quorate.node.config.SettingType;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.migrate.WriteBlock;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate database}. */
@Command(
        name = "database",
        description = "Shows and limits the sizes of Redis databases, and allows writes to them.",
        subcommands = {
            DatabaseCommands.ListDatabases.class,
            DatabaseCommands.Limit.class,
            DatabaseCommands.AllowWrites.class
        })
public final class DatabaseCommands extends CommandGroup {
    private static final String ROUTE = "/admin/databases";

    private static void list(AdminClient admin, Output out) throws RequestFailedException {
        AdminApi.DatabaseList list = admin.get(ROUTE, AdminApi.DatabaseList.class);
        Table table = new Table("DATABASE", "PARTITION", "KEYS", "SIZE", "LIMIT", "POLICY", "USED");
        for (AdminApi.Database each : list.databases()) {
            table.row(
                    Integer.toString(each.database()),
                    each.partition().map(Object::toString).orElse("all"),
                    each.keys().map(Object::toString).orElse("?"),
                    each.bytes().map(Output::size).orElse("?"),
                    each.maxBytes() == 0 ? "-" : Output.size(each.maxBytes()),
                    each.maxBytes() == 0 ? "-" : each.policy(),
                    each.maxBytes() == 0
                            ? "-"
                            : each.bytes()
                                    .map(bytes -> 100 * bytes / each.maxBytes() + "%")
                                    .orElse("?"));
        }
        list.defaultLimit()
                .ifPresent(limit ->
                        table.row("default", "-", "-", "-", Output.size(limit.maxBytes()), limit.policy(), "-"));
        out.print(table.toString(), list);
        if (list.databases().getFirst().keys().isEmpty()) {
            out.note("The keys cannot be counted now, so databases may be missing.");
        }
    }

    @Command(name = "list", description = "Lists the databases that have keys or a limit.")
    static final class ListDatabases extends AdminCommand {
        @Override
        protected void run(AdminClient admin) throws RequestFailedException {
            list(admin, out);
        }
    }

    @Command(name = "limit", description = "Sets or removes the size limit of a database.")
    static final class Limit extends AdminCommand {
        private static final String POLICIES =
                "noeviction, allkeys-lru, allkeys-lfu, allkeys-lrm, allkeys-random, volatile-lru, volatile-lfu, volatile-lrm, volatile-random or volatile-ttl";
        private static final SettingType SIZE = SettingType.size(SizeLimit.MIN_BYTES, SizeLimit.MAX_BYTES);

        @Parameters(
                index = "0",
                paramLabel = "DATABASE",
                converter = DatabaseOption.Parser.class,
                description = "Its number, from 0 to 255.")
        private int database;

        @Parameters(index = "1", paramLabel = "SIZE", description = "At least 1MiB, such as 200MiB; or none.")
        private String size = "";

        @Option(
                names = "--policy",
                paramLabel = "NAME",
                description =
                        "What happens at the limit: " + POLICIES + ". Default: the current policy, or noeviction.")
        private @Nullable String policy;

        @Override
        protected void run(AdminClient admin) throws RequestFailedException, CommandFailedException {
            boolean isNone = size.equalsIgnoreCase("none") || size.equals("0");
            require(
                    isNone || SIZE.accepts(size),
                    "SIZE must be at least 1MiB, such as 200MiB, or none; not '" + size + "'.");
            require(policy == null || SizeLimit.Policy.parse(policy).isPresent(), "--policy must be " + POLICIES + ".");
            admin.post(
                    ROUTE,
                    new AdminApi.LimitUpdate(
                            database, isNone ? 0 : SettingType.bytes(size), Optional.ofNullable(policy)),
                    AdminApi.DatabaseList.class);
            list(admin, out);
        }

        private static void require(boolean isValid, String message) throws CommandFailedException {
            if (!isValid) {
                throw CommandFailedException.usage(message);
            }
        }
    }

    @Command(
            name = "allow-writes",
            description = "Makes databases accept writes again after the cutover of a reverse migration.")
    static final class AllowWrites extends RemoteCommand {
        @Parameters(
                paramLabel = "DATABASE",
                converter = DatabaseOption.Parser.class,
                description = "Their numbers, from 0 to 255. Default: all.")
        private List<Integer> databases = new ArrayList<>();

        @Override
        protected void execute() throws CommandFailedException {
            try (Cluster target = BulkClient.cluster(cluster, out::note);
                    RespClient worker = target.redis()) {
                WriteBlock.allowWrites(
                        worker,
                        databases.isEmpty()
                                ? Database.ALL
                                : databases.stream()
                                        .map(worker.numbering()::database)
                                        .toList());
            } catch (IOException e) {
                throw new CommandFailedException(
                        ExitCode.UNREACHABLE,
                        "The Redis port of a worker cannot be used: " + e.getMessage()
                                + ". Some databases may still reject writes; run the command again.");
            }
            out.event("writable", "Writes are allowed.");
        }
    }
}
