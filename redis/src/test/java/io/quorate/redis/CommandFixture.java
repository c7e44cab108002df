package io.quorate.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.access.Permissions;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.Database;
import io.quorate.core.log.PageKeys;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.PartitionView;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs commands on one keyspace of database 1, with all keyspace notifications enabled. */
public final class CommandFixture {

    public static final long NOW_MILLIS = 1_000_000;
    public static final int MAX_VALUE_BYTES = 1 << 20;

    /** The records before the first command, by stored key. */
    public final Map<Bytes, Record> stored = new HashMap<>();

    public final Keyspace keyspace;

    public Permissions permissions = Permissions.ALL;
    public int level = FeatureLevel.CURRENT;
    private int reportedEvents;

    public CommandFixture() {
        this(NOW_MILLIS);
    }

    public CommandFixture(long nowMillis) {
        keyspace = new Keyspace(
                new Keyspace.Context(
                        new Database(1),
                        nowMillis,
                        MAX_VALUE_BYTES,
                        new KeyspaceEvents("Eg$lshztdn", 1),
                        RedisEnvironment.NONE),
                new PartitionView() {
                    private long ids;

                    @Override
                    public Optional<Record> unexpired(Bytes storedKey) {
                        return Optional.ofNullable(stored.get(storedKey));
                    }

                    @Override
                    public int level() {
                        return level;
                    }

                    @Override
                    public Bytes newCollectionId(Bytes databasePrefix) {
                        return PageKeys.id(databasePrefix, new Revision(1, 1), ids++);
                    }
                });
    }

    /** Runs a space-separated command, and returns its reply as text. */
    public String call(String line) {
        return text(run(line.split(" ")));
    }

    public Reply run(String... arguments) {
        return run(new Arguments(Stream.of(arguments).map(Bytes::utf8).toList()));
    }

    public Reply run(AtomicCommand command) {
        return new Interpreter(keyspace)
                .run(command, new CommandEngine.Scope("", permissions, Map.of(), _ -> true, Optional.empty()));
    }

    public int changedPages() {
        return keyspace.changes().pages().changes();
    }

    /** Returns the events since the last call, each with its key. */
    public List<String> events() {
        List<String> events = keyspace.changes().publications.stream()
                .skip(reportedEvents)
                .map(event -> event.channel().toString().replace("__keyevent@1__:", "") + " " + event.message())
                .toList();
        reportedEvents += events.size();
        return events;
    }

    public static String text(Reply reply) {
        return switch (reply) {
            case Reply.Simple(String text) -> text;
            case Reply.ErrorReply(String text) -> text;
            case Reply.Int(long number) -> Long.toString(number);
            case Reply.Bulk(Bytes bytes) -> bytes.toString();
            case Reply.DoubleReply(String text) -> text;
            case Reply.Null _, Reply.NullArray _ -> "nil";
            case Reply.Array(List<Reply> items) ->
                items.stream().map(CommandFixture::text).collect(Collectors.joining(" "));
            case Reply.SetReply(var items) -> text(new Reply.Array(items));
            case Reply.MapReply(var pairs) -> text(new Reply.Array(Reply.flattened(pairs)));
            case Reply.PairArray(var pairs) -> text(new Reply.Array(Reply.flattened(pairs)));
            case Reply.NestedMap(var pairs) -> text(new Reply.Array(Reply.flattened(pairs)));
            case Reply.Versioned both -> text(both.resp2());
            default -> reply.toString();
        };
    }
}
