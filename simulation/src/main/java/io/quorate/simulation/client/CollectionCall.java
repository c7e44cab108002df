package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.simulation.queue.DatabaseClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Commands on collections that run atomically.
 *
 * <p>The log merges their changes with those of other calls. So a call that writes also logs its unique token, which shows
 * whether and when it ran, even if its reply is lost.
 */
record CollectionCall(Form form, String token, List<List<String>> commands) {

    static final String TOKEN_PREFIX = "change:";

    /** Fills an element up to its size. */
    static final String PADDING = "~";

    /** Publishes its first argument. The others are commands, each preceded by its number of arguments. */
    static final RedisBatch.Script SCRIPT = DatabaseClient.script("""
            local replies, at = {redis.call('PUBLISH', 'changes', ARGV[1])}, 2
            while at <= #ARGV do
              replies[#replies + 1] = redis.pcall(unpack(ARGV, at + 1, at + ARGV[at]))
              at = at + ARGV[at] + 1
            end
            return replies
            """);

    enum Form {
        /** One command that changes nothing. */
        READ,
        TRANSACTION,
        SCRIPT,
        /** SET, DEL or PEXPIRE as the corresponding write of an HTTP client, which stores the token. */
        HTTP
    }

    AtomicCommand atomicCommand() {
        if (form == Form.READ) {
            return DatabaseClient.arguments(commands.getFirst());
        }
        if (form == Form.TRANSACTION) {
            Stream<List<String>> all =
                    Stream.concat(Stream.of(List.of("PUBLISH", "changes", token)), commands.stream());
            return AtomicCommand.transaction(all.map(DatabaseClient::arguments).toList(), Map.of());
        }
        List<String> arguments =
                new ArrayList<>(List.of("EVALSHA", SCRIPT.sha1().toString(), "0", token));
        for (List<String> command : commands) {
            arguments.add(Integer.toString(command.size()));
            arguments.addAll(command);
        }
        return DatabaseClient.arguments(arguments);
    }

    /** Runs the call on the model, and returns the expected reply. That of a write begins with the reply to PUBLISH. */
    List<String> runOn(CollectionModel model) {
        List<String> reply = new ArrayList<>(form == Form.READ ? List.of() : List.of("0"));
        commands.forEach(command -> reply.addAll(model.run(command)));
        return reply;
    }

    /** Returns the reply in the form of {@link #runOn}. Hashes and sets have no order. */
    List<String> normalize(Reply reply) {
        String name = commands.getFirst().getFirst();
        return (name.equals("HKEYS") || name.equals("SMEMBERS") ? flatten(reply).sorted() : flatten(reply)).toList();
    }

    /** Returns the elements, integers, statuses and error prefixes in a reply. */
    static Stream<String> flatten(Reply reply) {
        return switch (reply) {
            case Reply.Bulk(Bytes bytes) -> bytes.asUtf8().stream().filter(CollectionCall::isElement);
            case Reply.Int(long number) -> Stream.of(Long.toString(number));
            case Reply.Simple(String text) -> Stream.of(text);
            case Reply.ErrorReply(String text) -> Stream.of(text.split(" ", 2)[0]);
            case Reply.Array(List<Reply> items) -> items.stream().flatMap(CollectionCall::flatten);
            case Reply.SetReply(List<Reply> items) -> flatten(new Reply.Array(items));
            case Reply.PairArray tuples -> flatten(new Reply.Array(Reply.flattened(tuples.items())));
            default -> Stream.empty();
        };
    }

    static boolean isElement(String argument) {
        return argument.startsWith(CollectionModel.ELEMENT_PREFIX);
    }
}
