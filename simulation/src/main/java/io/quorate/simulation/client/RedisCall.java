package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.simulation.cluster.SimulatedRedis;
import io.quorate.simulation.queue.DatabaseClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Redis commands that run atomically.
 *
 * <p>The log merges their changes with those of other calls. So a call that writes also stores or publishes its unique token,
 * which shows whether and when it ran, even if its reply is lost.
 *
 * @param commands those that the {@link RedisModel} runs too
 * @param unchecked further commands of a transaction, with their arguments separated by spaces
 */
record RedisCall(Form form, String token, List<List<String>> commands, List<String> unchecked, Optional<Watch> watch) {

    /** Fills a value up to its size. */
    static final String PADDING = "~";

    /** Makes a transaction a long request. */
    static final String LONG = "EXISTS " + RedisLog.HASH_TAG + SimulatedRedis.LONG_KEY;

    /** Its arguments are commands, each preceded by its number of arguments. */
    static final RedisBatch.Script SCRIPT = DatabaseClient.script("""
            local replies, at = {}, 1
            while at <= #ARGV do
              replies[#replies + 1] = redis.pcall(unpack(ARGV, at + 1, at + ARGV[at]))
              at = at + ARGV[at] + 1
            end
            return replies
            """);

    private static final List<String> ABORTED = List.of("aborted");

    /** Receives the token of an HTTP write that stores no value. */
    private static final Bytes TOKEN_KEY = Bytes.utf8(RedisLog.UNCHECKED + "token");

    enum Form {
        /** Commands that change nothing; a transaction if there are several. */
        READ,
        /** One SET or PUBLISH of the token. */
        COMMAND,
        TRANSACTION,
        /** It declares only its first key. */
        SCRIPT,
        /** SET, DEL or PEXPIRE as the corresponding write of an HTTP client. */
        HTTP
    }

    /** @param value what GET returns at the revision. No other revision has it */
    record Watch(Bytes storedKey, Revision revision, List<String> value) {}

    static RedisCall of(Form form, String token, List<List<String>> commands) {
        return of(form, token, commands, List.of(), Optional.empty());
    }

    /** Lets a transaction or script publish its token first. */
    static RedisCall of(
            Form form, String token, List<List<String>> commands, List<String> unchecked, Optional<Watch> watch) {
        List<List<String>> all = new ArrayList<>(commands);
        if (form == Form.TRANSACTION || form == Form.SCRIPT) {
            all.addFirst(List.of("PUBLISH", "changes", token));
        }
        return new RedisCall(form, token, all, unchecked, watch);
    }

    private boolean isSingle() {
        return commands.size() + unchecked.size() == 1;
    }

    AtomicCommand atomicCommand() {
        if (form == Form.SCRIPT) {
            List<String> arguments = new ArrayList<>(List.of(
                    "EVALSHA", SCRIPT.sha1().toString(), "1", commands.get(1).get(1)));
            for (List<String> command : commands) {
                arguments.add(Integer.toString(command.size()));
                arguments.addAll(command);
            }
            return DatabaseClient.arguments(arguments);
        }
        List<Arguments> all = Stream.concat(
                        commands.stream().map(DatabaseClient::arguments),
                        unchecked.stream().map(DatabaseClient::parse))
                .toList();
        return isSingle()
                ? all.getFirst()
                : AtomicCommand.transaction(
                        all, watch.stream().collect(Collectors.toMap(Watch::storedKey, Watch::revision)));
    }

    WriteRequest httpWrite() {
        List<String> command = commands.getFirst();
        Bytes key = Bytes.utf8(command.get(1));
        Value value = Value.raw(Bytes.utf8(token), "");
        Command storeToken = new Command.Put(TOKEN_KEY, value);
        if (command.getFirst().equals("DEL")) {
            return new WriteRequest(List.of(new Command.Delete(key), storeToken), Optional.empty());
        }
        Lifetime ttl = new Lifetime.For(Long.parseLong(command.getLast()));
        return command.getFirst().equals("SET")
                ? WriteRequest.of(new Command.Put(key, value, Condition.ALWAYS, ttl))
                : new WriteRequest(
                        List.of(new Command.Retime(key, ttl, Condition.ALWAYS), storeToken), Optional.empty());
    }

    /** Runs the call on the model, and returns the expected reply. A transaction watches the key of its last command. */
    List<String> runOn(RedisModel model) {
        if (watch.isPresent()
                && !model.get(commands.getLast().get(1)).equals(watch.get().value())) {
            return ABORTED;
        }
        List<String> reply = new ArrayList<>();
        commands.forEach(command -> reply.addAll(model.run(command)));
        return List.copyOf(reply);
    }

    /** Whether the call is in the log, according to its normalized reply. */
    boolean hasEffect(List<String> reply) {
        return form != Form.READ
                && !reply.equals(ABORTED)
                && !(commands.getFirst().contains("NX") && reply.equals(RedisModel.NIL));
    }

    /** Returns the reply in the form of {@link #runOn}. */
    List<String> normalize(Reply reply) {
        if (!isSingle() && reply instanceof Reply.Array(List<Reply> items)) {
            return IntStream.range(0, items.size() - unchecked.size())
                    .boxed()
                    .flatMap(index -> normalize(commands.get(index).getFirst(), items.get(index)))
                    .toList();
        }
        return reply instanceof Reply.NullArray
                ? ABORTED
                : normalize(commands.getFirst().getFirst(), reply).toList();
    }

    /** Hashes, sets and databases have no order. */
    private static Stream<String> normalize(String command, Reply reply) {
        return switch (command) {
            case "HKEYS", "SMEMBERS", "KEYS" -> flatten(reply, _ -> true).sorted();
            case "GET", "SET", "JSON.GET", "JSON.SET" -> flatten(reply, _ -> true);
            default -> flatten(reply, RedisModel::isElement);
        };
    }

    /** Returns the integers, statuses and error prefixes in a reply, and those of its strings and nulls that are wanted. */
    static Stream<String> flatten(Reply reply, Predicate<String> isWanted) {
        return switch (reply) {
            case Reply.Bulk(Bytes bytes) -> bytes.asUtf8().stream().filter(isWanted);
            case Reply.Null _ -> RedisModel.NIL.stream().filter(isWanted);
            case Reply.Int(long number) -> Stream.of(Long.toString(number));
            case Reply.Simple(String text) -> Stream.of(text);
            case Reply.ErrorReply(String text) -> Stream.of(text.split(" ", 2)[0]);
            case Reply.Array(List<Reply> items) -> items.stream().flatMap(item -> flatten(item, isWanted));
            case Reply.SetReply(List<Reply> items) -> flatten(new Reply.Array(items), isWanted);
            case Reply.PairArray tuples -> flatten(new Reply.Array(Reply.flattened(tuples.items())), isWanted);
            default -> Stream.empty();
        };
    }
}
