package io.quorate.server.redis.command;

import static io.quorate.core.redis.CommandFamily.SERVER;

import io.quorate.api.Bytes;
import io.quorate.core.access.Permissions;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.CommandSpec;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * SLOWLOG: a worker's latest slow commands. The monitor permission does not include reading data, so an entry keeps no
 * argument but the first key, and shows it only to a user who may read that key. Confined to the event loop.
 */
public final class SlowLog {

    /** Ten times Redis's default, because the time includes the network, the commit and earlier commands of a pipeline. */
    static final long THRESHOLD_MICROS = 100_000;

    static final int MAX_ENTRIES = 128;

    private static final int DEFAULT_COUNT = 10;

    private record Entry(
            long id,
            long unixSeconds,
            long micros,
            String command,
            int database,
            Optional<Bytes> key,
            int arguments,
            String address,
            Bytes clientName) {}

    /** Newest first. */
    private final Deque<Entry> entries = new ArrayDeque<>();

    private long nextId;

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                SERVER.keyless("SLOWLOG", -2, "Returns or clears this worker's slow commands.", SlowLog::command));
    }

    /** Logs the command if it was slow. Commands that wait on purpose are left out. */
    public void record(ClientState client, int database, CommandSpec<?> spec, Arguments arguments, long nanos) {
        long micros = TimeUnit.NANOSECONDS.toMicros(nanos);
        if (micros < THRESHOLD_MICROS || spec.flags().contains(CommandSpec.BLOCKING)) {
            return;
        }
        entries.addFirst(new Entry(
                nextId++,
                TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis()),
                micros,
                spec.name(),
                database,
                spec.keys(arguments).stream().findFirst(),
                arguments.count() - 1,
                client.remote(),
                client.name()));
        if (entries.size() > MAX_ENTRIES) {
            entries.removeLast();
        }
    }

    private static Prepared command(Arguments arguments, ClientState client) throws CommandException {
        String subcommand = arguments.keyword(1);
        if (!List.of("GET", "LEN", "RESET").contains(subcommand)) {
            throw Errors.subcommand("SLOWLOG", arguments.at(1));
        }
        if (arguments.count() > (subcommand.equals("GET") ? 3 : 2)) {
            throw Errors.arity("slowlog|" + subcommand);
        }
        if (!client.permissions().monitor()) {
            client.auditDenial("SLOWLOG " + subcommand);
            throw Errors.notAllowed("slowlog|" + subcommand);
        }
        long count = arguments.count() == 2
                ? DEFAULT_COUNT
                : Arguments.number(arguments.at(2))
                        .filter(number -> number >= -1)
                        .orElseThrow(() -> new CommandException("ERR count should be greater than or equal to -1"));
        Deque<Entry> entries = client.registry().slowLog().entries;
        return switch (subcommand) {
            case "GET" ->
                Prepared.ofReply(new Reply.Array(entries.stream()
                        .limit(count < 0 ? MAX_ENTRIES : count)
                        .map(entry -> reply(entry, client.permissions()))
                        .toList()));
            case "LEN" -> new Prepared.Immediate(() -> new Reply.Int(entries.size()));
            default ->
                new Prepared.Immediate(() -> {
                    entries.clear();
                    return Reply.OK;
                });
        };
    }

    private static Reply reply(Entry entry, Permissions reader) {
        List<Reply> args = new ArrayList<>(List.of(Reply.bulk(entry.command())));
        entry.key()
                .filter(key -> reader.canRead(Databases.stored(entry.database(), key)))
                .ifPresent(key -> args.add(new Reply.Bulk(key)));
        int omitted = entry.arguments() + 1 - args.size();
        if (omitted > 0) {
            args.add(Reply.bulk("... (" + omitted + " more arguments)"));
        }
        return new Reply.Array(List.of(
                new Reply.Int(entry.id()),
                new Reply.Int(entry.unixSeconds()),
                new Reply.Int(entry.micros()),
                new Reply.Array(args),
                Reply.bulk(entry.address()),
                new Reply.Bulk(entry.clientName())));
    }
}
