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
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * SLOWLOG, COMMANDLOG and LATENCY: a worker's latest slow commands. The monitor permission does not include reading data, so an entry keeps no
 * argument but the first key, and shows it only to a user who may read that key. Confined to the event loop.
 */
public final class SlowLog {

    /** Ten times Redis's default, because the time includes the network, the commit and earlier commands of a pipeline. */
    static final long THRESHOLD_MICROS = 100_000;

    static final int MAX_ENTRIES = 128;

    private static final int DEFAULT_COUNT = 10;

    private static final int BAR_WIDTH = 40;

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

    /** For LATENCY, the milliseconds of the slowest command by Unix second, and of the slowest ever. */
    private final NavigableMap<Long, Long> spikes = new TreeMap<>();

    private long maxMillis;

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                SERVER.keyless(
                        "SLOWLOG",
                        -2,
                        "Returns or clears this worker's slow commands.",
                        (arguments, client) -> client.registry().slowLog().command(arguments, client)),
                SERVER.keyless("COMMANDLOG", -2, "Is Valkey's name for SLOWLOG.", SlowLog::commandLog),
                SERVER.keyless("LATENCY", -2, "Reports the latency of this worker's commands.", SlowLog::latency));
    }

    /** The logs of large requests and replies are off, and so empty. */
    private static Prepared commandLog(Arguments arguments, ClientState client) throws CommandException {
        String type = arguments.keyword(arguments.count() - 1);
        if (arguments.count() < 3
                || !List.of("SLOW", "LARGE-REQUEST", "LARGE-REPLY").contains(type)) {
            throw new CommandException("ERR type should be one of the following: slow, large-request, large-reply");
        }
        return (type.equals("SLOW") ? client.registry().slowLog() : new SlowLog())
                .command(new Arguments(arguments.argv().subList(0, arguments.count() - 1)), client);
    }

    /** The only event is {@code command}. */
    private static Prepared latency(Arguments arguments, ClientState client) throws CommandException {
        client.require(client.permissions().monitor(), "LATENCY");
        Set<String> names = arguments.from(2).stream().map(Arguments::keyword).collect(Collectors.toSet());
        SlowLog log =
                names.isEmpty() || names.contains("COMMAND") ? client.registry().slowLog() : new SlowLog();
        return Prepared.ofReply(
                switch (arguments.keyword(1)) {
                    case "HISTOGRAM" -> client.registry().stats().histograms(names);
                    case "HISTORY" ->
                        new Reply.Array(log.spikes.entrySet().stream()
                                .<Reply>map(spike -> new Reply.Array(
                                        List.of(new Reply.Int(spike.getKey()), new Reply.Int(spike.getValue()))))
                                .toList());
                    case "LATEST" ->
                        new Reply.Array(Stream.ofNullable(log.spikes.lastEntry())
                                .<Reply>map(last -> new Reply.Array(List.of(
                                        Reply.bulk("command"),
                                        new Reply.Int(last.getKey()),
                                        new Reply.Int(last.getValue()),
                                        new Reply.Int(log.maxMillis))))
                                .toList());
                    case "GRAPH" -> log.graph(arguments);
                    case "DOCTOR" ->
                        new Reply.Verbatim(
                                log.spikes.isEmpty()
                                        ? "No command has been slow.\n"
                                        : "The slowest command took " + log.maxMillis
                                                + " ms. SLOWLOG GET lists the latest ones.\n");
                    case "RESET" -> {
                        Reply events = Reply.flag(!log.spikes.isEmpty());
                        log.spikes.clear();
                        log.maxMillis = 0;
                        yield events;
                    }
                    default -> throw Errors.subcommand("LATENCY", arguments.at(1));
                });
    }

    /** Draws a bar for each second with a slow command. */
    private Reply graph(Arguments arguments) throws CommandException {
        Subcommands.requireArity(arguments, arguments.count() == 3);
        if (spikes.isEmpty()) {
            throw new CommandException(
                    "ERR No samples available for event '" + Errors.abbreviate(arguments.at(2)) + "'");
        }
        StringBuilder text = new StringBuilder("command - all time high " + maxMillis + " ms\n");
        spikes.forEach((second, millis) -> text.append(Instant.ofEpochSecond(second) + " "
                + "#".repeat((int) Math.ceilDiv(BAR_WIDTH * millis, maxMillis)) + " " + millis + " ms\n"));
        return new Reply.Verbatim(text.toString());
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
                spec.keys(arguments).stream()
                        .filter(key -> Databases.fits(database, key))
                        .findFirst(),
                arguments.count() - 1,
                client.remote(),
                client.name()));
        if (entries.size() > MAX_ENTRIES) {
            entries.removeLast();
        }
        maxMillis = Math.max(maxMillis, spikes.merge(entries.getFirst().unixSeconds(), micros / 1_000, Math::max));
        if (spikes.size() > MAX_ENTRIES) {
            spikes.pollFirstEntry();
        }
    }

    private Prepared command(Arguments arguments, ClientState client) throws CommandException {
        String subcommand = arguments.keyword(1);
        if (!List.of("GET", "LEN", "RESET").contains(subcommand)) {
            throw Errors.subcommand("SLOWLOG", arguments.at(1));
        }
        if (arguments.count() > (subcommand.equals("GET") ? 3 : 2)) {
            throw Errors.arity("slowlog|" + subcommand);
        }
        client.require(client.permissions().monitor(), "SLOWLOG " + subcommand);
        long count = arguments.count() == 2
                ? DEFAULT_COUNT
                : Arguments.number(arguments.at(2))
                        .filter(number -> number >= -1)
                        .orElseThrow(() -> new CommandException("ERR count should be greater than or equal to -1"));

        return switch (subcommand) {
            case "GET" ->
                Prepared.ofReply(new Reply.Array(entries.stream()
                        .limit(count < 0 ? MAX_ENTRIES : count)
                        .map(entry -> reply(entry, client.permissions()))
                        .toList()));
            case "LEN" -> new Prepared.Immediate(() -> new Reply.Int(entries.size()));
            default -> Prepared.ofAction(entries::clear);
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
