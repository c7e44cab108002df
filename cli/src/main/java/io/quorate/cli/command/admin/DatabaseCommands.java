package io.quorate.cli.command.admin;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.client.AdminClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.CommandGroup;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.Table;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.redis.Databases;
import io.quorate.server.config.SettingType;
import io.quorate.server.config.Settings;
import io.quorate.server.http.controller.AdminApi;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate database}. */
@Command(
        name = "database",
        description = "Shows and limits the sizes of Redis databases.",
        subcommands = {DatabaseCommands.ListDatabases.class, DatabaseCommands.Limit.class})
public final class DatabaseCommands extends CommandGroup {
    private static final String ROUTE = "/admin/databases";

    private static void list(AdminClient admin, Output out) throws RequestFailedException {
        AdminApi.DatabaseList list = admin.get(ROUTE, AdminApi.DatabaseList.class);
        Table table = new Table("DATABASE", "PARTITION", "KEYS", "SIZE", "LIMIT", "POLICY");
        for (AdminApi.Database each : list.databases()) {
            table.row(
                    Integer.toString(each.database()),
                    each.partition().map(Object::toString).orElse("all"),
                    each.keys().map(Object::toString).orElse("?"),
                    each.bytes().map(DatabaseCommands::size).orElse("?"),
                    each.maxBytes() == 0 ? "-" : size(each.maxBytes()),
                    each.maxBytes() == 0 ? "-" : each.policy());
        }
        out.print(table.toString(), list);
        if (list.databases().getFirst().keys().isEmpty()) {
            out.note("The keys cannot be counted now, so databases may be missing.");
        }
    }

    private static String size(long bytes) {
        return String.format(Locale.ROOT, "%,.1f MiB", bytes / (double) (1 << 20));
    }

    @Command(name = "list", description = "Lists the databases that have keys or a limit, by their clients' numbers.")
    static final class ListDatabases extends AdminCommand {
        @Override
        protected void run(AdminClient admin, Output out) throws RequestFailedException {
            list(admin, out);
        }
    }

    @Command(name = "limit", description = "Sets or removes the size limit of a database.")
    static final class Limit extends AdminCommand {
        private static final String POLICIES =
                "noeviction, allkeys-lru, allkeys-lfu, allkeys-random, volatile-lru, volatile-lfu, volatile-random or volatile-ttl";
        private static final SettingType SIZE = new SettingType.Size(SizeLimit.MIN_BYTES, SizeLimit.MAX_BYTES);

        @Parameters(index = "0", paramLabel = "DATABASE", description = "Its clients' number, from 0 to 255.")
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
        protected void run(AdminClient admin, Output out) throws RequestFailedException, CommandFailedException {
            boolean isNone = size.equalsIgnoreCase("none") || size.equals("0");
            require(
                    database >= 0 && database < Databases.COUNT,
                    "DATABASE must be from 0 to 255, not " + database + ".");
            require(
                    isNone || SIZE.accepts(size),
                    "SIZE must be at least 1MiB, such as 200MiB, or none; not '" + size + "'.");
            require(policy == null || SizeLimit.Policy.parse(policy).isPresent(), "--policy must be " + POLICIES + ".");
            admin.post(
                    ROUTE,
                    new AdminApi.LimitUpdate(database, isNone ? 0 : Settings.bytes(size), Optional.ofNullable(policy)),
                    AdminApi.DatabaseList.class);
            list(admin, out);
        }

        private static void require(boolean isValid, String message) throws CommandFailedException {
            if (!isValid) {
                throw CommandFailedException.usage(message);
            }
        }
    }
}
