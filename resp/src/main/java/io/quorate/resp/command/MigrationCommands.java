package io.quorate.resp.command;

import io.quorate.api.Bytes;
import io.quorate.core.activity.MigrationState;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.CopyCommandsV1;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.delivery.DeliveryCommands;
import io.quorate.redis.json.JsonCommands;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The commands that {@code quorate migrate} sends (ADR 87). They are not for applications, so COMMAND omits them. */
public final class MigrationCommands {
    private MigrationCommands() {}

    static List<CommandSpec<Preparation>> all() {
        LeaderCommand atLeader = (arguments, _) -> {
            throw Errors.unknownCommand(arguments);
        };
        CommandSpec<LeaderCommand> settle =
                CommandFamily.KEY.writes("QUORATE.SETTLE", 1, "", atLeader).withKeys(0, 0, 0);
        return List.of(
                changes(atLeader),
                readOnly(atLeader),
                JsonCommands.REPLAY.withHandler((arguments, client) -> {
                    if (!client.isLoader()) {
                        throw Errors.unknownCommand(arguments);
                    }
                    return new Prepared.Keyed(JsonCommands.REPLAY, arguments, Optional.empty());
                }),
                settle.withHandler((arguments, client) -> {
                    require(arguments, client, client.database(), true);
                    return new Prepared.Keyed(settle, DeliveryCommands.sweepAll(), Optional.empty());
                }),
                CommandFamily.SERVER.keyless(
                        "QUORATE.LEVEL",
                        1,
                        "",
                        (_, client) -> new Prepared.Immediate(
                                () -> new Reply.Int(client.gateway.service().level()))),
                CommandFamily.SERVER.keyless("QUORATE.REPORT", 5, "", MigrationCommands::report));
    }

    /** {@code QUORATE.CHANGES database tag revision}. */
    private static CommandSpec<Preparation> changes(LeaderCommand atLeader) {
        CommandSpec<LeaderCommand> spec = CommandFamily.KEY.reads(CopyCommandsV1.CHANGES, -3, "", atLeader);
        return spec.withKeys(0, 0, 0).withHandler((arguments, client) -> {
            if (arguments.count() != 4) {
                throw Errors.syntax();
            }
            List<Bytes> words = List.of(Bytes.utf8(spec.name()), part(arguments, 1, client, false), arguments.at(3));
            return new Prepared.Keyed(spec, new Arguments(words), Optional.empty());
        });
    }

    /** {@code QUORATE.READONLY ON|OFF|NOWAIT database tag [database tag ...]}. See also {@link #numbered}. */
    private static CommandSpec<Preparation> readOnly(LeaderCommand atLeader) {
        CommandSpec<LeaderCommand> spec = CommandFamily.KEY.writes(CopyCommandsV1.READ_ONLY, -3, "", atLeader);
        return spec.withKeys(0, 0, 0).withHandler((arguments, client) -> {
            if (!List.of("ON", "OFF", CopyCommandsV1.NO_WAIT).contains(arguments.keyword(1))
                    || arguments.count() % 2 != 0
                    || arguments.count() > 2 + 2 * Database.COUNT) {
                throw Errors.syntax();
            }
            List<Bytes> words = new ArrayList<>(List.of(Bytes.utf8(spec.name())));
            for (int at = 2; at < arguments.count(); at += 2) {
                words.add(part(arguments, at, client, true));
            }
            words.add(2, arguments.at(1));
            return new Prepared.Keyed(spec, new Arguments(words), Optional.empty());
        });
    }

    /**
     * Returns the stored key for the number of a database and a hash tag, which selects one of its partitions. Only a batch of the
     * sharded database can carry it.
     */
    private static Bytes part(Arguments arguments, int at, ClientState client, boolean writes) throws CommandException {
        long number = arguments.integer(at);
        if (!Numbering.isValid(number) || !client.database().isSharded()) {
            throw Errors.syntax();
        }
        Database database = client.settings.numbering().database((int) number);
        require(arguments, client, database, writes);
        return database.stored(Bytes.utf8(Long.toString(arguments.integer(at + 1))));
    }

    /** Replaces the stored keys in a leader's reply to NOWAIT with the numbers of their databases. */
    public static Reply numbered(Reply reply, Numbering numbering) {
        return reply instanceof Reply.Array(List<Reply> locked)
                ? new Reply.Array(locked.stream()
                        .<Reply>map(key -> new Reply.Int(numbering.number(Database.of(((Reply.Bulk) key).bytes()))))
                        .toList())
                : reply;
    }

    /** {@code QUORATE.REPORT direction phase lagMillis keys}. */
    private static Prepared report(Arguments arguments, ClientState client) throws CommandException {
        require(arguments, client, client.database(), false);
        var report = new MigrationState.Report(
                arguments.keyword(1).toLowerCase(Locale.ROOT),
                arguments.keyword(2).toLowerCase(Locale.ROOT),
                arguments.integer(3),
                arguments.integer(4));
        if (!MigrationState.DIRECTIONS.contains(report.direction())
                || !MigrationState.PHASES.contains(report.phase())) {
            throw Errors.syntax();
        }
        return Prepared.ofAction(() -> client.shared().migrations().report(client.id, report));
    }

    /** Each command needs the permission for a whole database. */
    private static void require(Arguments arguments, ClientState client, Database database, boolean writes)
            throws CommandException {
        Bytes prefix = database.prefix();
        client.gateway.requirePartitioning();
        if (!(writes
                ? client.permissions().canWrite(prefix)
                : client.permissions().canRead(prefix))) {
            throw new CommandException(
                    Errors.of(client.deny(arguments.keyword(0))).text());
        }
        if (client.transaction().isPresent()) {
            throw new CommandException("ERR " + arguments.keyword(0) + " cannot be part of a transaction");
        }
    }
}
