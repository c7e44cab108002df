package io.quorate.cli.command.admin;

import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.CommandGroup;
import io.quorate.cli.command.DatabaseOption;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.RemoteCommand;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.key.BulkClient;
import io.quorate.core.cluster.Durability;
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
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate database}. */
@Command(
        name = "database",
        description = "Shows the databases, and sets their size limits and durability.",
        subcommands = {
            DatabaseCommands.ListDatabases.class,
            DatabaseCommands.Limit.class,
            DatabaseCommands.SetDurability.class,
            DatabaseCommands.AllowWrites.class
        })
public final class DatabaseCommands extends CommandGroup {
    private static final String ROUTE = "/admin/databases";
    private static final String DURABLE = Durability.DURABLE.label();

    private static void list(AdminClient admin, Output out) throws RequestFailedException {
        AdminApi.DatabaseList list = admin.get(ROUTE, AdminApi.DatabaseList.class);
        Table table = new Table("DATABASE", "PARTITION", "KEYS", "SIZE", "LIMIT", "POLICY", "USED", "DURABILITY");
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
                                    .orElse("?"),
                    each.durability().orElse(DURABLE));
        }
        String durability = list.defaultDurability().orElse(DURABLE);
        if (list.defaultLimit().isPresent() || !durability.equals(DURABLE)) {
            table.row(
                    "default",
                    "-",
                    "-",
                    "-",
                    list.defaultLimit()
                            .map(limit -> Output.size(limit.maxBytes()))
                            .orElse("-"),
                    list.defaultLimit().map(AdminApi.DefaultLimit::policy).orElse("-"),
                    "-",
                    durability);
        }
        out.print(table.toString(), list);
        if (list.databases().getFirst().keys().isEmpty()) {
            out.note("The keys cannot be counted now, so databases may be missing.");
        }
    }

    @Command(name = "list", description = "Lists the databases that have keys or a setting of their own.")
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
    }

    private static void require(boolean isValid, String message) throws CommandFailedException {
        if (!isValid) {
            throw CommandFailedException.usage(message);
        }
    }

    /** Returns once all workers have confirmed the change. */
    static AdminApi.DatabaseList change(AdminClient admin, Optional<Integer> database, String durability)
            throws RequestFailedException {
        var update = new AdminApi.DurabilityUpdate(database, durability.toLowerCase(Locale.ROOT));
        return admin.post("/admin/durability", update, AdminApi.DatabaseList.class);
    }

    @Command(name = "durability", description = "Shows or sets whether the replies of a database wait for the disk.")
    static final class SetDurability extends AdminCommand {
        private static final SettingType VALUES =
                SettingType.choice("durable", "relaxed", AdminApi.DurabilityUpdate.DEFAULT);

        @Parameters(
                index = "0",
                paramLabel = "DATABASE",
                converter = DatabaseOption.Parser.class,
                description = "Its number, from 0 to 255.")
        private int database;

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "VALUE",
                description = "durable, relaxed, or default for the cluster's DURABILITY.")
        private @Nullable String value;

        @Override
        protected void run(AdminClient admin) throws RequestFailedException, CommandFailedException {
            require(
                    value == null || VALUES.accepts(value),
                    "VALUE must be durable, relaxed or default; not '" + value + "'.");
            AdminApi.DatabaseList list = value == null
                    ? admin.get(ROUTE, AdminApi.DatabaseList.class)
                    : change(admin, Optional.of(database), value);
            String durability = list.databases().stream()
                    .filter(each -> each.database() == database)
                    .findFirst()
                    .flatMap(AdminApi.Database::durability)
                    .or(list::defaultDurability)
                    .orElse(DURABLE);
            out.print(
                    "Database " + database + " is " + durability
                            + (durability.equals(DURABLE)
                                    ? ": its replies wait for the disk."
                                    : ": its replies do not wait for the disk, so a power failure may lose its last second."),
                    new AdminApi.DurabilityUpdate(Optional.of(database), durability));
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
