package io.quorate.server.redis;

import io.quorate.api.Bytes;
import io.quorate.core.access.Denial;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.CommandFamily;
import io.quorate.core.redis.CommandSpec;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.command.BlockingCommand;
import io.quorate.server.redis.command.ClientState;
import io.quorate.server.redis.command.CommandTable;
import io.quorate.server.redis.command.Preparation;
import io.quorate.server.redis.command.Prepared;
import io.quorate.server.redis.command.PubSubCommands;
import io.quorate.server.redis.execution.Call;
import io.quorate.server.redis.execution.Cluster;
import io.quorate.server.redis.execution.Deliveries;
import io.quorate.server.redis.execution.RedisLimits;
import io.quorate.server.redis.protocol.CommandDecoder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Dispatches the decoded commands of one connection, independently of the socket.
 *
 * <p>Each command is looked up in the {@link CommandTable}, authorized and validated. It is then either queued in the
 * open transaction or added to the {@link Pipeline}. Confined to the event loop.
 */
final class CommandDispatcher {

    /** These start an HTTP request, which indicates a cross-protocol attack from a web page. */
    private static final Set<String> HTTP_PREFIXES = Set.of("POST", "HOST:");

    private static final Set<String> ERROR_PREFIXES = Set.of(
            "CROSSSLOT",
            "EXECABORT",
            "LOADING",
            "MISCONF",
            "NOAUTH",
            "NOPERM",
            "NOPROTO",
            "NOREPLICAS",
            "NOSCRIPT",
            "OOM",
            "TRYAGAIN",
            "UNKNOWN",
            "WRONGPASS",
            "WRONGTYPE");

    private static final Set<String> ALLOWED_BEFORE_AUTH = Set.of("AUTH", "HELLO", "QUIT", "RESET");

    private final Cluster cluster;
    private final ClientState client;
    private final Pipeline pipeline;
    private final Deliveries deliveries;
    private final CommandMeter meter;
    private final KeyCalls calls;
    private final Transactions transactions;
    private boolean ended;

    CommandDispatcher(ClientState client, Pipeline pipeline, Deliveries deliveries, CommandMeter meter) {
        this.deliveries = deliveries;
        this.cluster = client.cluster();
        this.client = client;
        this.pipeline = pipeline;
        this.meter = meter;
        this.calls = new KeyCalls(cluster, client, pipeline);
        this.transactions = new Transactions(client, calls, pipeline.queues());
    }

    /** Whether the connection should close once the pending replies are sent. */
    boolean isEnded() {
        return ended;
    }

    void dispatch(List<Bytes> args, int bytes) {
        Arguments arguments = new Arguments(args);
        String name = args.getFirst().length() > RedisLimits.SMALL_BYTES ? "" : arguments.keyword(0);
        if (HTTP_PREFIXES.contains(name)) {
            ended = true;
            return;
        }
        client.registry().countCommand();
        Optional<CommandSpec<Preparation>> spec = CommandTable.find(name);
        client.recordCommand(spec.map(CommandSpec::name).orElse("NULL"));
        CommandFamily family = spec.map(CommandSpec::family).orElse(CommandFamily.OTHER);
        try {
            if (!ALLOWED_BEFORE_AUTH.contains(name) && !client.permissions().allowsAnything()) {
                throw notAllowed(name);
            }
            if (spec.isEmpty()) {
                throw Errors.unknownCommand(arguments);
            }
            if (!spec.get().acceptsArity(arguments.count())) {
                throw Errors.arity(arguments.name());
            }
            checkSize(spec.get(), arguments, bytes);
            Optional<Reply> forSubscriber = PubSubCommands.whileSubscribed(arguments, client);
            if (forSubscriber.isPresent()) {
                reply(family, System.nanoTime(), forSubscriber.get());
                return;
            }
            if (client.hasInvalidDatabase() && family.accessesKeys()) {
                ended = true;
                throw new CommandException(
                        "ERR the last SELECT failed; nothing was done, and the connection is closed");
            }
            boolean mayUseAllKeys =
                    KeyCalls.isLarge(arguments) && client.permissions().canWrite(Databases.prefix(client.database()));
            if (!mayUseAllKeys && !spec.get().isAllowed(arguments, client.database(), client.permissions())) {
                throw notAllowed(name);
            }
            spec.get().checkKeys(arguments, client.database());
            if (family == CommandFamily.SCRIPT || family == CommandFamily.PUBSUB) {
                // These involve the other workers, which only the map names.
                cluster.requirePartitioning();
            }
            dispatch(family, bytes + args.size() * CommandDecoder.ARGUMENT_BYTES, spec.get(), arguments);
        } catch (CommandException refused) {
            client.transaction().ifPresent(ClientState.Transaction::abort);
            reply(family, System.nanoTime(), refused.reply());
        }
    }

    /** Answers a command that was skipped because of its size. */
    void rejectOversized() {
        client.transaction().ifPresent(ClientState.Transaction::abort);
        reply(
                CommandFamily.OTHER,
                System.nanoTime(),
                Errors.failure("OOM the command needs more than "
                        + client.settings().memory().maxRequestBytes()
                        + " bytes of memory; nothing was changed. Raise CLIENT_MEMORY"));
    }

    /** Only a command that runs at a leader, or in slices, may be large. */
    private void checkSize(CommandSpec<?> spec, Arguments arguments, int bytes) throws CommandException {
        if (bytes <= RedisLimits.SMALL_BYTES && !KeyCalls.isLarge(arguments)) {
            return;
        }
        boolean mayBeLarge = spec.hasKeys()
                || (spec.family() == CommandFamily.PUBSUB && !spec.name().equals("PUBSUB"));
        if (!mayBeLarge || !cluster.acceptsLargeRequests()) {
            throw new CommandException(
                    "ERR " + spec.name() + " has at most " + RedisLimits.SMALL_ARGUMENTS + " arguments and "
                            + RedisLimits.SMALL_BYTES + " bytes" + (mayBeLarge ? RedisLimits.UNTIL_UPGRADED : ""));
        }
    }

    private CommandException notAllowed(String command) {
        Denial rejection = client.settings().access().deny(client.caller(), command);
        return switch (rejection.problem()) {
            case UNAUTHENTICATED -> new CommandException("NOAUTH Authentication required.");
            case FORBIDDEN -> Errors.notAllowed(command);
            default -> new CommandException(Errors.of(rejection).text());
        };
    }

    private void dispatch(CommandFamily family, int bytes, CommandSpec<Preparation> spec, Arguments arguments)
            throws CommandException {
        long startNanos = System.nanoTime();
        Optional<ClientState.Transaction> transaction = client.transaction();
        Prepared prepared;
        try {
            prepared = spec.handler().of(arguments, client);
        } catch (CommandException refused) {
            if (transaction.isEmpty() || refused.isLimit()) {
                throw refused;
            }
            // As in Redis, invalid arguments are reported when the transaction executes.
            prepared = Prepared.ofReply(refused.reply());
        }
        if (transaction.isPresent()
                && !(prepared instanceof Prepared.Control || prepared instanceof Prepared.Deferred)) {
            reply(family, startNanos, transactions.queue(transaction.get(), spec, prepared, arguments));
            return;
        }
        switch (prepared) {
            case Prepared.Immediate immediate ->
                reply(family, startNanos, immediate.reply().get());
            case Prepared.Keyed keyed -> send(keyed, startNanos, bytes);
            case Prepared.Exclusive(Prepared.Task task) -> {
                cluster.requirePartitioning();
                pipeline.addExclusive(
                        client.protocol(),
                        bytes,
                        timed(
                                spec,
                                arguments,
                                callback ->
                                        task.run(cluster, client.ackTracker(), metered(family, startNanos, callback))));
            }
            case Prepared.Authentication(int protocol, var work) ->
                pipeline.addExclusive(protocol, bytes, callback -> work.accept(metered(family, startNanos, callback)));
            case Prepared.Deferred(var work) ->
                pipeline.addExclusive(
                        client.protocol(),
                        bytes,
                        timed(
                                spec,
                                arguments,
                                callback -> work.accept(resolved ->
                                        resume(spec, resolved, arguments, metered(family, startNanos, callback)))));
            case Prepared.Control(Prepared.Action action) -> control(action, spec, arguments, startNanos, bytes);
        }
    }

    private void send(Prepared.Keyed keyed, long startNanos, int bytes) throws CommandException {
        CommandSpec<?> spec = keyed.spec();
        Arguments arguments = keyed.arguments();
        boolean blocks = spec.flags().contains(CommandSpec.BLOCKING)
                && BlockingCommand.of(arguments).isPresent();
        if (deliveries.covers(client.database(), spec.name())) {
            Call pop = calls.call(keyed);
            Deliveries.Delivery delivery = deliveries.begin(client.database());
            UnaryOperator<Reply> track = reply -> delivery.replied(pipeline.limited(reply));
            if (blocks) {
                block(delivery.wrap(pop), track, spec.family(), startNanos, bytes);
            } else {
                Pipeline.Work work = callback ->
                        pipeline.queues().add(delivery.wrap(pop), reply -> callback.accept(track.apply(reply)));
                send(timed(spec, arguments, work), false, spec.family(), startNanos, bytes);
            }
        } else if (blocks) {
            block(calls.call(keyed), UnaryOperator.identity(), spec.family(), startNanos, bytes);
        } else {
            Pipeline.Work work = spec.name().equals("WATCH") ? transactions.watch(keyed) : calls.of(keyed);
            send(timed(spec, arguments, work), KeyCalls.isLarge(arguments), spec.family(), startNanos, bytes);
        }
    }

    /** Adds a command that may wait. The metrics leave out the time for which it does. */
    private void block(Call call, UnaryOperator<Reply> track, CommandFamily family, long startNanos, int bytes) {
        pipeline.addExclusive(
                client.protocol(),
                bytes,
                callback -> client.blocking()
                        .start(
                                done -> pipeline.queues().block(call, done),
                                (reply, waitedNanos) -> metered(family, startNanos + waitedNanos, callback)
                                        .accept(track.apply(reply))));
    }

    /** Continues a deferred command, which is still the only one that runs. */
    private void resume(
            CommandSpec<Preparation> spec, Prepared resolved, Arguments arguments, Consumer<Reply> callback) {
        Optional<ClientState.Transaction> transaction = client.transaction();
        if (transaction.isPresent()) {
            callback.accept(transactions.queue(transaction.get(), spec, resolved, arguments));
        } else if (resolved instanceof Prepared.Keyed keyed) {
            try {
                calls.of(keyed).start(callback);
                pipeline.advance();
            } catch (CommandException refused) {
                callback.accept(refused.reply());
            }
        } else {
            callback.accept(((Prepared.Immediate) resolved).reply().get());
        }
    }

    /** Reports the work to the slow log. */
    private Pipeline.Work timed(CommandSpec<?> spec, Arguments arguments, Pipeline.Work work) {
        return callback -> work.start(client.registry().slowLog().timed(client, spec, arguments, callback));
    }

    private void reply(CommandFamily family, long startNanos, Reply reply) {
        metered(family, startNanos, known -> pipeline.addReply(known, client.protocol()))
                .accept(reply);
    }

    private Consumer<Reply> metered(CommandFamily family, long startNanos, Consumer<Reply> callback) {
        return reply -> {
            meter.record(family.label(), outcome(reply), System.nanoTime() - startNanos);
            callback.accept(reply);
        };
    }

    /** A script can return any error, so only known prefixes become metric labels. */
    private static String outcome(Reply reply) {
        if (!(reply instanceof Reply.ErrorReply(String text))) {
            return "ok";
        }
        String prefix = text.substring(0, Math.max(0, text.indexOf(' ')));
        return ERROR_PREFIXES.contains(prefix) ? prefix.toLowerCase(Locale.ROOT) : "err";
    }

    private void send(Pipeline.Work work, boolean isExclusive, CommandFamily family, long startNanos, int bytes) {
        if (isExclusive) {
            pipeline.addExclusive(
                    client.protocol(), bytes, callback -> work.start(metered(family, startNanos, callback)));
        } else {
            work.start(metered(family, startNanos, pipeline.add(client.protocol(), bytes)));
        }
    }

    private void control(Prepared.Action action, CommandSpec<?> spec, Arguments arguments, long startNanos, int bytes) {
        CommandFamily family = spec.family();
        switch (action) {
            case MULTI -> reply(family, startNanos, transactions.begin());
            case DISCARD -> reply(family, startNanos, transactions.discard());
            case UNWATCH -> reply(family, startNanos, transactions.unwatch(arguments));
            case EXEC -> {
                int queuedBytes = Math.toIntExact(client.transactionBytes());
                boolean isLarge = transactions.isLarge();
                send(timed(spec, arguments, transactions.exec()), isLarge, family, startNanos, bytes + queuedBytes);
            }
            case RESET -> {
                client.reset();
                reply(family, startNanos, new Reply.Simple("RESET"));
            }
            case QUIT -> {
                reply(family, startNanos, Reply.OK);
                ended = true;
            }
        }
    }
}
