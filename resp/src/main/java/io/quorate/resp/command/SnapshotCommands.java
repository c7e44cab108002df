package io.quorate.resp.command;

import static io.quorate.redis.command.CommandFamily.SERVER;

import io.quorate.api.Bytes;
import io.quorate.core.access.Permissions;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.Snapshots;
import io.quorate.resp.execution.Snapshots.AtShutdown;
import io.quorate.resp.pubsub.Subscriptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** The commands that write a {@linkplain Snapshots snapshot} to the node's RDB file, or to {@code redis-cli --rdb}. */
final class SnapshotCommands {
    private static final long STALLED_SECONDS = 60;

    private static final String NO_REPLICAS =
            "ERR Quorate has no stream of commands for a replica. Copy the data with 'redis-cli --rdb', or keep Redis"
                    + " current with 'quorate migrate cutover --reverse'";

    private static final String NO_APPEND_ONLY_FILE = "Quorate has no append-only file: every write goes to its own"
            + " log. For a copy of the data, use BGSAVE or 'quorate backup'";

    private SnapshotCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                SERVER.keyless("SAVE", 1, "Writes a snapshot to the RDB file.", SnapshotCommands::save),
                SERVER.keyless("BGSAVE", -1, "Starts to write a snapshot to the RDB file.", SnapshotCommands::bgsave),
                ServerCommands.answer(
                        "LASTSAVE",
                        1,
                        "Returns when the RDB file was written.",
                        client -> new Reply.Int(status(client).lastSave().getEpochSecond())),
                SERVER.keyless("BGREWRITEAOF", 1, "Is refused.", (_, _) -> {
                    throw new CommandException("ERR " + NO_APPEND_ONLY_FILE);
                }),
                SERVER.keyless("SYNC", 1, "Sends a snapshot, and closes the connection.", SnapshotCommands::sync),
                SERVER.keyless("REPLCONF", -1, "Chooses what SYNC sends.", SnapshotCommands::replconf),
                SERVER.keyless("PSYNC", -3, "Is refused.", (_, client) -> refuseReplica(client)));
    }

    private static Snapshots snapshots(ClientState client) throws CommandException {
        return client.settings
                .server()
                .snapshots()
                .orElseThrow(() -> new CommandException("ERR only a node of 'quorate serve' or 'quorate redis-server'"
                        + " writes snapshots. Use 'quorate export --format rdb' or 'quorate backup'"));
    }

    private static Snapshots.Status status(ClientState client) {
        return client.settings.server().link().status();
    }

    /** The fields of INFO persistence that describe the RDB file. */
    static String info(ClientState client) {
        Snapshots.Status status = status(client);
        return """
            rdb_changes_since_last_save:%s
            rdb_bgsave_in_progress:%s
            rdb_last_save_time:%s
            rdb_last_bgsave_status:%s
            rdb_last_bgsave_time_sec:%s
            rdb_current_bgsave_time_sec:%s
            rdb_saves:%s
            current_save_keys_processed:%s
            """.formatted(
                        status.changes(),
                        status.running().isPresent() ? 1 : 0,
                        status.lastSave().getEpochSecond(),
                        status.hasFailed() ? "err" : "ok",
                        status.lastDuration().map(Duration::toSeconds).orElse(-1L),
                        status.running().map(Duration::toSeconds).orElse(-1L),
                        status.saves(),
                        status.savedKeys());
    }

    /** The file shows nothing to the client, so a rule for the command is enough, as in Redis. */
    private static Snapshots forSaving(Arguments arguments, ClientState client) throws CommandException {
        Permissions permissions = client.permissions();
        client.require(
                permissions.isRedisOnly() || permissions.admin() || permissions.canRead(KeyPrefix.ALL),
                arguments.keyword(0));
        return snapshots(client);
    }

    private static Prepared save(Arguments arguments, ClientState client) throws CommandException {
        client.refuseInTransaction();
        Snapshots snapshots = forSaving(arguments, client);
        return new Prepared.Exclusive(callback -> onLoop(
                client,
                snapshots.save(),
                failure -> callback.accept(failure.map(SnapshotCommands::failed).orElse(Reply.OK))));
    }

    private static Reply failed(String reason) {
        return Errors.failure("ERR the snapshot has failed: " + reason.replaceAll("\\s+", " "));
    }

    /** As in Redis, SHUTDOWN SAVE fails if the save does, unless it has FORCE. */
    static void beforeShutdown(ClientState client, List<String> options, Consumer<Prepared> refuse, Runnable stop) {
        Optional<Snapshots> snapshots = client.settings.server().snapshots();
        if (snapshots.isEmpty() || !options.contains("SAVE")) {
            snapshots.filter(_ -> options.contains("NOSAVE")).ifPresent(each -> each.atShutdown(AtShutdown.NOSAVE));
            stop.run();
            return;
        }
        onLoop(client, snapshots.get().save(), failure -> {
            if (failure.isPresent() && !options.contains("FORCE")) {
                refuse.accept(Prepared.ofReply(Errors.failure("ERR Errors trying to SHUTDOWN. Check logs.")));
            } else {
                snapshots.get().atShutdown(failure.isEmpty() ? AtShutdown.SAVE : AtShutdown.NOSAVE);
                stop.run();
            }
        });
    }

    private static void onLoop(
            ClientState client, CompletableFuture<Optional<String>> result, Consumer<Optional<String>> next) {
        var _ = result.thenAcceptAsync(next, client.registry.loop);
    }

    private static Prepared bgsave(Arguments arguments, ClientState client) throws CommandException {
        if (arguments.count() > 2
                || (arguments.count() == 2 && !arguments.keyword(1).equals("SCHEDULE"))) {
            throw Errors.syntax();
        }
        Snapshots snapshots = forSaving(arguments, client);
        if (client.transaction().isPresent()) {
            return new Prepared.Immediate(() -> start(snapshots, "Background saving scheduled"));
        }
        // It waits for the connection's earlier writes.
        return new Prepared.Exclusive(callback -> callback.accept(start(snapshots, "Background saving started")));
    }

    private static Reply start(Snapshots snapshots, String status) {
        return snapshots.saveInBackground()
                ? new Reply.Simple(status)
                : Errors.failure("ERR Background save already in progress");
    }

    /** A replica falls back to SYNC, and would then replace its data again and again. */
    private static Prepared refuseReplica(ClientState client) throws CommandException {
        client.isReplica = true;
        throw new CommandException(NO_REPLICAS);
    }

    private static Prepared replconf(Arguments arguments, ClientState client) throws CommandException {
        if (arguments.count() % 2 == 0) {
            throw Errors.syntax();
        }
        for (int at = 1; at < arguments.count(); at += 2) {
            switch (arguments.keyword(at)) {
                case "CAPA", "RDB-ONLY" -> {}
                case "LISTENING-PORT" -> refuseReplica(client);
                case "RDB-FILTER-ONLY" -> {
                    if (!arguments.keyword(at + 1).equals("FUNCTIONS")) {
                        throw new CommandException(
                                "ERR Unrecognized rdb-filter-only option: " + Errors.abbreviate(arguments.at(at + 1)));
                    }
                    client.syncsFunctionsOnly = true;
                }
                default ->
                    throw new CommandException(
                            "ERR Unrecognized REPLCONF option: " + Errors.abbreviate(arguments.at(at)));
            }
        }
        return Prepared.ofReply(Reply.OK);
    }

    /** A user who may not read all keys needs a rule that names the command, as Redis's users for backups have. */
    private static Prepared sync(Arguments arguments, ClientState client) throws CommandException {
        client.refuseInTransaction();
        Permissions permissions = client.permissions();
        client.requireKeys(permissions.canRead(KeyPrefix.ALL) || permissions.isGrantedByName("SYNC"), "SYNC");
        if (client.isReplica) {
            throw new CommandException(NO_REPLICAS);
        }
        if (client.settings.mode() == ServerMode.CLUSTER) {
            throw new CommandException("ERR a snapshot has the keys of all slots. Send SYNC to the Redis port instead");
        }
        Snapshots snapshots = snapshots(client);
        return new Prepared.Exclusive(callback -> {
            client.settings.access().audit("asked", client.caller(), "SYNC", "served");
            onLoop(client, snapshots.send(client.syncsFunctionsOnly, bytes -> write(client, bytes)), failure -> {
                callback.accept(failure.map(SnapshotCommands::failed).orElse(Subscriptions.CONFIRMED));
                if (failure.isEmpty()) {
                    client.subscriber.output.abort();
                }
            });
        });
    }

    private static void write(ClientState client, Bytes bytes) throws IOException {
        try {
            client.subscriber.output.writeRaw(bytes).get(STALLED_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException failure) {
            throw new IOException("the client has stopped reading", failure);
        }
    }
}
