package io.quorate.resp.command;

import static io.quorate.redis.command.CommandFamily.SERVER;

import io.quorate.core.access.Permissions;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.stats.SlowLog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** SLOWLOG, COMMANDLOG and LATENCY.  */
final class SlowLogCommands {
    private static final int DEFAULT_COUNT = 10;
    private static final int BAR_WIDTH = 40;

    private SlowLogCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                SERVER.keyless(
                        "SLOWLOG",
                        -2,
                        "Returns or clears this worker's slow commands.",
                        (arguments, client) -> slowLog(client.registry.slowLog, arguments, client)),
                SERVER.keyless("COMMANDLOG", -2, "Is Valkey's name for SLOWLOG.", SlowLogCommands::commandLog),
                SERVER.keyless(
                        "LATENCY", -2, "Reports the latency of this worker's commands.", SlowLogCommands::latency));
    }

    /** The logs of large requests and replies are off, and so empty. */
    private static Prepared commandLog(Arguments arguments, ClientState client) throws CommandException {
        String type = arguments.keyword(arguments.count() - 1);
        if (arguments.count() < 3
                || !List.of("SLOW", "LARGE-REQUEST", "LARGE-REPLY").contains(type)) {
            throw new CommandException("ERR type should be one of the following: slow, large-request, large-reply");
        }
        return slowLog(
                type.equals("SLOW") ? client.registry.slowLog : new SlowLog(),
                new Arguments(arguments.argv().subList(0, arguments.count() - 1)),
                client);
    }

    /** The only event is {@code command}. */
    private static Prepared latency(Arguments arguments, ClientState client) throws CommandException {
        client.require(client.permissions().monitor(), "LATENCY");
        Set<String> names = arguments.from(2).stream().map(Arguments::keyword).collect(Collectors.toSet());
        SlowLog log = names.isEmpty() || names.contains("COMMAND") ? client.registry.slowLog : new SlowLog();
        return Prepared.ofReply(
                switch (arguments.keyword(1)) {
                    case "HISTOGRAM" -> client.registry.stats().histograms(names);
                    case "HISTORY" ->
                        Reply.array(
                                log.spikes.entrySet(),
                                spike -> Reply.array(new Reply.Int(spike.getKey()), new Reply.Int(spike.getValue())));
                    case "LATEST" ->
                        new Reply.Array(Stream.ofNullable(log.spikes.lastEntry())
                                .map(last -> Reply.array(
                                        Reply.bulk("command"),
                                        new Reply.Int(last.getKey()),
                                        new Reply.Int(last.getValue()),
                                        new Reply.Int(log.maxMillis)))
                                .toList());
                    case "GRAPH" -> graph(log, arguments);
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
    private static Reply graph(SlowLog log, Arguments arguments) throws CommandException {
        Subcommands.requireArity(arguments, arguments.count() == 3);
        if (log.spikes.isEmpty()) {
            throw new CommandException(
                    "ERR No samples available for event '" + Errors.abbreviate(arguments.at(2)) + "'");
        }
        StringBuilder text = new StringBuilder("command - all time high " + log.maxMillis + " ms\n");
        log.spikes.forEach((second, millis) -> text.append(Instant.ofEpochSecond(second) + " "
                + "#".repeat((int) Math.ceilDiv(BAR_WIDTH * millis, log.maxMillis)) + " " + millis + " ms\n"));
        return new Reply.Verbatim(text.toString());
    }

    private static Prepared slowLog(SlowLog log, Arguments arguments, ClientState client) throws CommandException {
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

        int length = client.settings.parameters().slowEntries();
        return switch (subcommand) {
            case "GET" ->
                Prepared.ofReply(new Reply.Array(log.trim(length).stream()
                        .limit(count < 0 ? length : count)
                        .map(entry -> reply(entry, client.permissions()))
                        .toList()));
            case "LEN" ->
                new Prepared.Immediate(() -> new Reply.Int(log.trim(length).size()));
            default -> Prepared.ofAction(() -> log.trim(0));
        };
    }

    private static Reply reply(SlowLog.Entry entry, Permissions reader) {
        List<Reply> args = new ArrayList<>();
        entry.argumentsFor(reader).forEach(argument -> args.add(new Reply.Bulk(argument)));
        int omitted = entry.count() - args.size();
        if (omitted > 0) {
            args.add(Reply.bulk("... (" + omitted + " more arguments)"));
        }
        return Reply.array(
                new Reply.Int(entry.id()),
                new Reply.Int(entry.unixSeconds()),
                new Reply.Int(entry.micros()),
                new Reply.Array(args),
                Reply.bulk(entry.address()),
                new Reply.Bulk(entry.clientName()));
    }
}
