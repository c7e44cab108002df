package io.quorate.resp;

import io.quorate.api.Bytes;
import io.quorate.core.access.Denial;
import io.quorate.core.access.Permissions;
import io.quorate.core.activity.Refusal.Reason;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.BlockingCommand;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.CopyCommandsV1;
import io.quorate.redis.LeaderCommands;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.client.Transaction;
import io.quorate.resp.command.ClusterCommands;
import io.quorate.resp.command.CommandTable;
import io.quorate.resp.command.MigrationCommands;
import io.quorate.resp.command.PubSubCommands;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.Call;
import io.quorate.resp.execution.Deliveries;
import io.quorate.resp.execution.GatewayClient;
import io.quorate.resp.execution.RedisLimits;
import io.quorate.resp.protocol.CommandDecoder;
import io.quorate.resp.pubsub.Tracker;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches the decoded commands of one connection, independently of the socket.
 *
 * <p>Each command is looked up in the {@link CommandTable}, authorized and validated. It is then either queued in the
 * open transaction or added to the {@link Pipeline}. Confined to the event loop.
 */
final class CommandDispatcher {
    private static final int MAX_AUDITED_KEYS = 16;

    /** These start an HTTP request, which indicates a cross-protocol attack from a web page. */
    private static final Set<String> HTTP_PREFIXES = Set.of("POST", "HOST:");

    private static final Set<String> ALLOWED_BEFORE_AUTH = Set.of("AUTH", "HELLO", "QUIT", "RESET");

    /** The commands that Redis allows while it loads, except those that use a partition. */
    private static final Set<String> ALLOWED_WHILE_LOADING = Set.of("""
        ACL AUTH CLIENT COMMAND COMMANDLOG CONFIG DISCARD ECHO EXEC HELLO INFO LASTSAVE LATENCY MONITOR MULTI PSUBSCRIBE \
        PUBSUB PUNSUBSCRIBE QUIT READONLY READWRITE RESET ROLE SELECT SLOWLOG SSUBSCRIBE SUBSCRIBE SUNSUBSCRIBE TIME \
        UNSUBSCRIBE UNWATCH\
        """.split(" "));

    private final GatewayClient gateway;
    private final ServerMode mode;
    private final ClientState client;
    private final Pipeline pipeline;
    private final Deliveries deliveries;

    private final Runnable onBlocked;
    private final KeyCalls calls;
    private final Transactions transactions;
    private @Nullable BlockingCalls blocked;
    private boolean ended;

    /** @param onBlocked see {@link BlockingCalls#BlockingCalls} */
    CommandDispatcher(ClientState client, Pipeline pipeline, Deliveries deliveries, Runnable onBlocked) {
        this.onBlocked = onBlocked;
        this.deliveries = deliveries;
        this.gateway = client.gateway;
        this.client = client;
        this.mode = client.settings.mode();
        this.pipeline = pipeline;

        this.calls = new KeyCalls(client, pipeline);
        this.transactions = new Transactions(client, calls, pipeline.queues);
    }

    /** Whether the connection should close once the pending replies are sent. */
    boolean isEnded() {
        return ended;
    }

    /** Returns the command that may be dispatched again although the pipeline has an exclusive one, if any. */
    Optional<Arguments> repeatable() {
        return blocked == null ? Optional.empty() : blocked.repeatable();
    }

    void dispatch(Arguments given, int bytes) {
        Arguments rewritten =
                client.shared().rewrites().apply(given, client.isLoader()).orElse(null);
        Arguments arguments = rewritten == null ? given : rewritten;
        CommandSpec<Preparation> spec = rewritten == null
                ? null
                : CommandTable.find(mode, arguments.at(0)).orElse(null);
        String name = spec != null
                ? spec.name()
                : arguments.at(0).length() > RedisLimits.SMALL_BYTES ? "" : arguments.keyword(0);
        if (spec == null && HTTP_PREFIXES.contains(name)) {
            ended = true;
            return;
        }
        client.registry.stats().commands++;
        client.lastCommand = spec == null ? "NULL" : name;
        try {
            Permissions permissions = client.permissions();
            if (!permissions.allowsAnything() && !client.isAdmitted() && !ALLOWED_BEFORE_AUTH.contains(name)) {
                if (client.checkRevoked()) {
                    ended = true;
                    return;
                }
                throw notAllowed(name);
            }
            if (spec == null) {
                throw Errors.unknownCommand(arguments);
            }
            if (!spec.acceptsArity(arguments.count())) {
                throw Errors.arity(arguments.name());
            }
            if (!spec.isPermitted(arguments, client.database(), permissions) && !ALLOWED_BEFORE_AUTH.contains(name)) {
                throw notAllowed(name);
            }
            checkGate(name);
            checkSize(spec, arguments, bytes);
            Optional<Reply> forSubscriber = PubSubCommands.whileSubscribed(arguments, client);
            if (forSubscriber.isPresent()) {
                pipeline.addReply(spec, forSubscriber.get());
                return;
            }
            checkKeys(spec, arguments, permissions);
            if (spec.family() == CommandFamily.SCRIPT || spec.family() == CommandFamily.PUBSUB) {
                // These involve the other workers, which only the map names.
                gateway.requirePartitioning();
            }
            Optional<Reply> moved =
                    mode == ServerMode.CLUSTER ? ClusterCommands.redirect(spec, arguments, client) : Optional.empty();
            if (moved.isPresent()) {
                refuse(spec, moved.get());
                return;
            }
            observe(spec, arguments);
            run(spec, arguments, bytes + arguments.count() * CommandDecoder.ARGUMENT_BYTES);
        } catch (CommandException refused) {
            refuse(spec, refused.reply());
        }
    }

    private void checkKeys(CommandSpec<?> spec, Arguments arguments, Permissions permissions) throws CommandException {
        if (client.hasInvalidDatabase && spec.family().accessesKeys()) {
            ended = true;
            throw new CommandException("ERR the last SELECT failed; nothing was done, and the connection is closed");
        }
        if (!spec.isAllowed(arguments, client.database(), permissions)) {
            if (spec.family() == CommandFamily.PUBSUB) {
                throw refusal(
                        client.deny(spec.name(), Reason.CHANNEL, Errors.abbreviate(arguments.at(1)), Optional.empty()),
                        Errors.channelNotAllowed());
            }
            List<Bytes> keys = spec.keys(arguments).stream()
                    .limit(MAX_AUDITED_KEYS)
                    .map(client.database()::stored)
                    .toList();
            Optional<Bytes> denied = spec.deniedKey(arguments, client.database(), permissions);
            throw refusal(
                    client.deny(
                            spec.name() + " " + gateway.service().numbering().describe(keys),
                            Reason.KEY,
                            denied.map(Errors::abbreviate).orElse("*"),
                            denied.map(client.database()::stored)),
                    Errors.keyNotAllowed());
        }
    }

    /** Some clients recognize the error by the words of Redis. */
    private void checkGate(String name) throws CommandException {
        if (client.settings.access().gate().isLoading()
                && !client.isLoader()
                && mode != ServerMode.SENTINEL
                && !ALLOWED_WHILE_LOADING.contains(name)) {
            throw new CommandException("LOADING Redis is loading the dataset in memory");
        }
    }

    private void refuse(@Nullable CommandSpec<?> spec, Reply error) {
        client.transaction().ifPresent(Transaction::abort);
        pipeline.addReply(spec, error);
    }

    private void observe(CommandSpec<?> spec, Arguments arguments) {
        if (mode == ServerMode.SENTINEL || client.isLoader()) {
            return;
        }
        client.shared().monitors().record(client.selected(), client.remote, spec.name(), arguments);
        Tracker tracker = client.tracker();
        if (tracker != null
                && client.transaction().filter(Transaction::isAborted).isEmpty()) {
            tracker.declare(spec, arguments, client.database());
        }
    }

    /** Answers a command that was skipped because of its size. */
    void rejectOversized() {
        refuse(
                null,
                Errors.failure("OOM the command needs more than "
                        + client.settings.memory().maxRequestBytes()
                        + " bytes of memory; nothing was changed. Raise "
                        + client.settings.memory().limitName()));
    }

    /** Only a command that runs at a leader, or in slices, may be large. */
    private void checkSize(CommandSpec<?> spec, Arguments arguments, int bytes) throws CommandException {
        if (bytes <= RedisLimits.SMALL_BYTES && !KeyCalls.isLarge(arguments)) {
            return;
        }
        boolean mayBeLarge = spec.hasKeys()
                || spec.family() == CommandFamily.SEARCH
                || (spec.family() == CommandFamily.PUBSUB && !spec.name().equals("PUBSUB"));
        if (!mayBeLarge) {
            throw new CommandException("ERR " + spec.name() + " has at most " + RedisLimits.SMALL_ARGUMENTS
                    + " arguments and " + RedisLimits.SMALL_BYTES + " bytes");
        }
    }

    private CommandException notAllowed(String command) {
        return refusal(client.deny(command), Errors.notAllowed(client.user(), command));
    }

    /** @param forbidden the error for a client that is known, and lacks the permission */
    private CommandException refusal(Denial rejection, CommandException forbidden) {
        return switch (rejection.problem()) {
            case UNAUTHENTICATED ->
                client.permissions().allowsAnything()
                        ? forbidden
                        : new CommandException("NOAUTH Authentication required.");
            case FORBIDDEN -> forbidden;
            default -> new CommandException(Errors.of(rejection).text());
        };
    }

    private void run(CommandSpec<Preparation> spec, Arguments arguments, int bytes) throws CommandException {
        Optional<Transaction> transaction = client.transaction();
        if (transaction.isEmpty() && spec.handler() instanceof Preparation.None && spec.hasOneKey(arguments)) {
            send(calls.callOnKey(spec, arguments), spec, arguments, bytes);
            return;
        }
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
            pipeline.addReply(spec, transactions.queue(transaction.get(), spec, prepared, arguments));
            return;
        }
        switch (prepared) {
            case Prepared.Immediate immediate -> {
                pipeline.addReply(spec, immediate.reply().get());
                pipeline.logIfSlow(spec.name(), spec, arguments, client.database(), 0);
            }
            case Prepared.Keyed keyed ->
                send(keyed, spec.name().startsWith("FCALL") ? arguments : keyed.arguments(), bytes);
            case Prepared.Exclusive(Prepared.Work work) -> {
                gateway.requirePartitioning();
                pipeline.runAlone(pipeline.add(spec, arguments, bytes), work);
            }
            case Prepared.Authentication(int protocol, var work) -> {
                PendingCommand command = pipeline.add(spec, null, bytes);
                command.version = protocol;
                pipeline.runAlone(command, work);
            }
            case Prepared.Deferred(var work) ->
                pipeline.runAlone(
                        pipeline.add(spec, arguments, bytes),
                        callback -> work.accept(resolved -> resume(spec, resolved, arguments, callback)));
            case Prepared.Control action -> control(action, spec, arguments, bytes);
        }
    }

    /** @param arguments as the slow log is to show them */
    private void send(Prepared.Keyed keyed, Arguments arguments, int bytes) throws CommandException {
        CommandSpec<?> spec = keyed.spec();
        boolean isWatch = spec.name().equals("WATCH");
        if (isWatch || !calls.isWhole(keyed)) {
            Prepared.Work work = isWatch ? transactions.watch(keyed) : calls.of(keyed);
            start(pipeline.add(spec, arguments, bytes), work, KeyCalls.isLarge(arguments));
        } else {
            send(calls.call(keyed), spec, arguments, bytes);
        }
    }

    private void send(Call call, CommandSpec<?> spec, Arguments arguments, int bytes) {
        PendingCommand command = pipeline.add(spec, arguments, bytes);
        boolean isCovered = !client.isLoader() && deliveries.covers(client.database(), spec.name());
        Optional<BlockingCommand> blocking = spec.flags().contains(CommandSpec.BLOCKING)
                ? LeaderCommands.ENGINE.blocking(arguments)
                : Optional.empty();
        if (blocking.isPresent()) {
            if (blocked == null
                    || blocked.repeatable().filter(arguments::equals).isEmpty()) {
                blocked = new BlockingCalls(client, pipeline, call, isCovered ? deliveries : null, onBlocked);
            }
            blocked.add(command, blocking.get().type() == CollectionType.STREAM ? null : arguments);
        } else if (isCovered) {
            Deliveries.Delivery delivery = deliveries.begin(client.database(), false);
            pipeline.queues.add(
                    delivery.wrap(call), reply -> command.accept(delivery.replied(pipeline.limited(reply))));
        } else if (spec.name().equals(CopyCommandsV1.READ_ONLY)) {
            pipeline.queues.add(
                    call, reply -> command.accept(MigrationCommands.numbered(reply, client.settings.numbering())));
        } else if (KeyCalls.isLarge(arguments)) {
            pipeline.runAlone(command, callback -> pipeline.queues.add(call, callback));
        } else {
            pipeline.queues.add(call, command);
        }
    }

    /** Continues a deferred command, which is still the only one that runs. */
    private void resume(
            CommandSpec<Preparation> spec, Prepared resolved, Arguments arguments, Consumer<Reply> callback) {
        Optional<Transaction> transaction = client.transaction();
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

    private void start(PendingCommand command, Prepared.Work work, boolean isExclusive) {
        if (isExclusive) {
            pipeline.runAlone(command, work);
        } else {
            work.start(GatewayClient.once(command));
        }
    }

    private void control(Prepared.Control action, CommandSpec<?> spec, Arguments arguments, int bytes) {
        switch (action) {
            case MULTI -> pipeline.addReply(spec, transactions.begin());
            case DISCARD -> pipeline.addReply(spec, transactions.discard());

            case EXEC -> {
                int queuedBytes = Math.toIntExact(client.transactionBytes());
                boolean runsAlone = transactions.runsAlone();
                start(pipeline.add(spec, arguments, bytes + queuedBytes), transactions.exec(), runsAlone);
            }
            case RESET -> {
                client.reset();
                pipeline.addReply(spec, new Reply.Simple("RESET"));
            }
            case QUIT -> {
                pipeline.addReply(spec, Reply.OK);
                ended = true;
            }
        }
    }
}
