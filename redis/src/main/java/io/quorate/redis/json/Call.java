package io.quorate.redis.json;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One call of a JSON command, whose key is its first argument, and whose path is its second. */
record Call(Arguments arguments, Keyspace keyspace, Meter meter, Dialect dialect) {

    static final String NO_PATH = "ERR Path does not exist";

    interface Command extends LeaderCommand {
        Reply run(Call call) throws CommandException;

        @Override
        default Reply run(Arguments arguments, Keyspace keyspace) throws CommandException {
            return run(new Call(arguments, keyspace, new Meter(keyspace.budget()), Dialect.OWN));
        }
    }

    interface Query {
        Reply of(Node value) throws CommandException;
    }

    Document document() throws CommandException {
        return document(1);
    }

    Document document(int index) throws CommandException {
        return new Document(keyspace, arguments.at(index), meter, dialect);
    }

    Path path() throws CommandException {
        return path(2);
    }

    Path path(int index) throws CommandException {
        if (dialect.mayBeValkey() && index < arguments.count() && hasInequality(arguments.at(index))) {
            dialect.refuseValkey("a filter with !=");
        }
        return index < arguments.count() ? PathParser.parse(arguments.at(index), meter) : Path.DEFAULT;
    }

    private static boolean hasInequality(Bytes path) {
        return path.asUtf8().filter(text -> text.contains("!=")).isPresent();
    }

    Node json(int index) throws CommandException {
        return Node.of(Parser.canonical(arguments.at(index), meter), meter);
    }

    /** Returns the JSON values from an index on, separated by commas. */
    Bytes elements(int from) throws CommandException {
        Text text = new Text(meter);
        for (int index = from; index < arguments.count(); index++) {
            text.separate().add(json(index).text());
        }
        return text.toBytes();
    }

    long integer(int index) throws CommandException {
        return Arguments.number(arguments.at(index))
                .orElseThrow(() -> new CommandException("Couldn't parse as integer"));
    }

    /** The name of the command is also that of its keyspace event. */
    String event() {
        return arguments.keyword(0).toLowerCase(Locale.ROOT);
    }

    /** Replies for the first match of a legacy path, or else with an array for all matches. */
    static Reply query(Path path, List<Node> matches, Query query) throws CommandException {
        if (!path.isLegacy()) {
            return each(matches, query);
        }
        if (matches.isEmpty()) {
            throw new CommandException(NO_PATH);
        }
        return query.of(matches.getFirst());
    }

    static Reply each(List<Node> values, Query query) throws CommandException {
        List<Reply> replies = new ArrayList<>(values.size());
        for (Node value : values) {
            replies.add(query.of(value));
        }
        return new Reply.Array(replies);
    }

    /** Limits a query to one type. For a value of another, it returns null, or the error if the path is a legacy one. */
    static Query only(Node.Type type, Path path, String error, Query query) {
        return value -> {
            if (value.type() != type && path.isLegacy()) {
                throw new CommandException(error);
            }
            return value.type() == type ? query.of(value) : Reply.NULL;
        };
    }

    /** Returns the length of the matches of one type. */
    Reply measure(Node.Type type, String error, Query length) throws CommandException {
        Document document = document();
        Path path = path();
        return !document.exists() && path.isLegacy()
                ? Reply.NULL
                : query(path, document.select(path), only(type, path, error, length));
    }

    static String expected(String type) {
        return "WRONGTYPE wrong type of path value - expected " + type;
    }

    static String missingOr(String otherwise) {
        return NO_PATH + " or " + otherwise;
    }

    /** Redis 8 logs only the commands that have found a value, or have created its path with {@code json-auto-create}. */
    void checkTarget() throws CommandException {
        if (dialect == Dialect.REDIS_8) {
            throw new CommandException("AMBIGUOUS its path does not exist, but Redis has changed the document");
        }
    }

    /** Edits and saves the matches of one type; see {@link Document#edit}. */
    List<@Nullable Reply> edit(Path path, Node.Type type, Document.Edit edit) throws CommandException {
        Document document = document();
        List<@Nullable Reply> replies = document.edit(document.select(path), value -> value.type() == type, edit);
        if (replies.isEmpty()) {
            checkTarget();
        }
        document.save(event());
        return replies;
    }

    /** Like {@link #edit}, with the reply for the last change of a legacy path, or else an array for all matches. */
    Reply update(Path path, Node.Type type, String otherwise, Document.Edit edit) throws CommandException {
        List<@Nullable Reply> replies = edit(path, type, edit);
        return path.isLegacy()
                ? last(replies).orElseThrow(() -> new CommandException(missingOr(otherwise)))
                : all(replies);
    }

    static Optional<Reply> last(List<@Nullable Reply> replies) {
        return replies.reversed().stream().filter(Objects::nonNull).findFirst();
    }

    static Reply all(List<@Nullable Reply> replies) {
        return new Reply.Array(replies.stream()
                .map(reply -> reply == null ? Reply.NULL : reply)
                .toList());
    }
}
