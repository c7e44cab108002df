package io.quorate.server.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.access.Denial;
import io.quorate.core.access.Permissions;
import io.quorate.core.replica.state.Responder;
import io.quorate.server.redis.command.ClientState;
import io.quorate.server.redis.command.CommandFamily;
import io.quorate.server.redis.command.CommandSpec;
import io.quorate.server.redis.command.CommandTable;
import io.quorate.server.redis.command.Prepared;
import io.quorate.server.redis.command.UnsupportedCommands;
import io.quorate.server.redis.execution.Cluster;
import io.quorate.server.redis.execution.KeyOperation;
import io.quorate.server.redis.execution.KeyReads;
import io.quorate.server.redis.execution.ReadBudget;
import io.quorate.server.redis.execution.RedisLimits;
import io.quorate.server.redis.execution.ScatterGather;
import io.quorate.server.redis.protocol.Arguments;
import io.quorate.server.redis.protocol.CommandException;
import io.quorate.server.redis.protocol.Errors;
import io.quorate.server.redis.protocol.Reply;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Dispatches the decoded commands of one connection, independently of the socket.
 *
 * <p>Each command is looked up in the {@link CommandTable}, authorized and validated. It is then either queued in the
 * open transaction or added to the {@link Pipeline}. Confined to the event loop.
 */
final class CommandDispatcher {
    private static final Reply.Failure NOT_READY =
            Errors.of(Problem.NOT_READY, "this worker does not know the cluster's map yet" + Responder.SEE_STATUS);

    /** These start an HTTP request, which indicates a cross-protocol attack from a web page. */
    private static final Set<String> HTTP_PREFIXES = Set.of("POST", "HOST:");

    private static final Set<String> ALLOWED_BEFORE_AUTH = Set.of("AUTH", "HELLO", "QUIT", "RESET");

    private final Cluster cluster;
    private final ClientState client;
    private final Pipeline pipeline;
    private final CommandMeter meter;
    private final Transactions transactions;
    private boolean ended;

    CommandDispatcher(Cluster cluster, ClientState client, Pipeline pipeline, CommandMeter meter) {
        this.cluster = cluster;
        this.client = client;
        this.pipeline = pipeline;
        this.meter = meter;
        this.transactions = new Transactions(cluster, client);
    }

    /** Whether the connection should close once the pending replies are sent. */
    boolean isEnded() {
        return ended;
    }

    void dispatch(List<Bytes> words, int bytes) {
        Arguments arguments = new Arguments(words);
        String name = arguments.word(0);
        if (HTTP_PREFIXES.contains(name)) {
            ended = true;
            return;
        }
        client.registry().countCommand();
        Optional<CommandSpec> spec = CommandTable.find(name);
        client.sent(spec.map(CommandSpec::name).orElse("NULL"));
        CommandFamily family = spec.map(CommandSpec::family).orElse(CommandFamily.OTHER);
        try {
            if (!ALLOWED_BEFORE_AUTH.contains(name) && !client.rights().allowsAnything()) {
                throw notAllowed(name);
            }
            if (spec.isEmpty()) {
                throw new CommandException(UnsupportedCommands.errorFor(arguments));
            }
            if (!spec.get().acceptsArity(arguments.count())) {
                throw Errors.arity(arguments.name());
            }
            if (client.hasInvalidDatabase() && family.accessesKeys()) {
                ended = true;
                throw new CommandException("ERR the database that was selected does not exist, only 0 does; nothing was"
                        + " done, and the connection is closed");
            }
            checkKeys(spec.get().keys(arguments), spec.get());
            dispatch(family, bytes, spec.get(), arguments);
        } catch (CommandException refused) {
            client.transaction().ifPresent(ClientState.Transaction::abort);
            reply(family, System.nanoTime(), refused.reply());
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

    /** As in Redis, a write command requires write permission even if it ends up changing nothing. */
    private void checkKeys(List<Bytes> keys, CommandSpec spec) throws CommandException {
        Permissions rights = client.rights();
        boolean writes = spec.flags().contains("write");
        for (Bytes key : keys) {
            if (!(writes ? rights.canWrite(key) : rights.canRead(key))) {
                throw notAllowed(spec.name());
            }
            if (key.isEmpty()) {
                throw new CommandException("ERR a key has at least one byte here");
            }
            if (key.length() > Limits.MAX_KEY_BYTES) {
                throw new CommandException("ERR the key is longer than " + Limits.MAX_KEY_BYTES + " bytes");
            }
        }
    }

    private void dispatch(CommandFamily family, int bytes, CommandSpec spec, Arguments arguments)
            throws CommandException {
        long startNanos = System.nanoTime();
        Optional<ClientState.Transaction> transaction = client.transaction();
        Prepared prepared;
        try {
            prepared = spec.preparation().of(arguments, client);
        } catch (CommandException refused) {
            if (transaction.isEmpty()) {
                throw refused;
            }
            // As in Redis, invalid arguments are reported when the transaction executes.
            prepared = Prepared.known(refused.reply());
        }
        if (transaction.isPresent() && !(prepared instanceof Prepared.Control)) {
            reply(family, startNanos, transactions.queue(transaction.get(), spec, prepared, bytes));
            return;
        }
        switch (prepared) {
            case Prepared.Immediate(var reply) -> reply(family, startNanos, reply.get());
            case Prepared.Keyed(KeyOperation operation) -> dispatchKeyOperation(family, startNanos, bytes, operation);
            case Prepared.Exclusive(Prepared.Task task) -> {
                if (cluster.partitioning().isEmpty()) {
                    reply(family, startNanos, NOT_READY);
                } else {
                    pipeline.addExclusive(
                            client.protocol(),
                            bytes,
                            callback -> task.run(cluster, client.ackTracker(), metered(family, startNanos, callback)));
                }
            }
            case Prepared.Authentication(int protocol, var work) ->
                pipeline.addExclusive(protocol, bytes, callback -> work.accept(metered(family, startNanos, callback)));
            case Prepared.Watch(List<Bytes> keys) -> watch(family, startNanos, bytes, keys);
            case Prepared.Control(Prepared.Action action) -> control(action, family, startNanos, bytes);
        }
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

    /** Error prefixes are few and never come from a client, so they are safe as metric labels. */
    private static String outcome(Reply reply) {
        return reply instanceof Reply.Failure(String text)
                ? text.substring(0, text.indexOf(' ')).toLowerCase(Locale.ROOT)
                : "ok";
    }

    private void dispatchKeyOperation(CommandFamily family, long startNanos, int bytes, KeyOperation operation)
            throws CommandException {
        Optional<Partitioning> partitioning = cluster.partitioning();
        if (partitioning.isEmpty()) {
            reply(family, startNanos, NOT_READY);
            return;
        }
        Set<Integer> partitions = partitions(partitioning.get(), operation.keys());
        boolean mayBeSplit = operation.split().isPresent() && !client.settings().strictMultikey();
        if (partitions.size() > 1 && !mayBeSplit) {
            throw new CommandException(Errors.CROSS_SLOT);
        }
        pipeline.add(
                partitions,
                client.protocol(),
                bytes,
                callback -> ScatterGather.run(
                        cluster,
                        partitioning.get(),
                        operation,
                        client.ackTracker(),
                        metered(family, startNanos, callback)));
    }

    private static Set<Integer> partitions(Partitioning partitioning, List<Bytes> keys) {
        if (keys.size() == 1) {
            return Set.of(partitioning.of(keys.getFirst()));
        }
        Set<Integer> partitions = new TreeSet<>();
        keys.forEach(key -> partitions.add(partitioning.of(key)));
        return partitions;
    }

    private void watch(CommandFamily family, long startNanos, int bytes, List<Bytes> keys) throws CommandException {
        Optional<Partitioning> partitioning = cluster.partitioning();
        if (partitioning.isEmpty()) {
            reply(family, startNanos, NOT_READY);
            return;
        }
        ClientState.Watched watched = client.watched();
        Set<Integer> partitions = new TreeSet<>(partitions(partitioning.get(), keys));
        watched.partition().ifPresent(partitions::add);
        if (partitions.size() > 1) {
            throw new CommandException(Errors.CROSS_SLOT);
        }
        if (watched.revisions().size() + keys.size() > RedisLimits.MAX_WATCHED) {
            throw new CommandException("ERR a connection watches at most " + RedisLimits.MAX_WATCHED + " keys");
        }
        watched.in(partitions.iterator().next());
        pipeline.add(
                partitions,
                client.protocol(),
                bytes,
                callback -> new KeyReads(
                                cluster,
                                keys.stream().distinct().toList(),
                                new ReadBudget(),
                                result -> metered(family, startNanos, callback).accept(watching(watched, result)))
                        .start());
    }

    private static Reply watching(ClientState.Watched watched, KeyReads.Result result) {
        return switch (result) {
            case KeyReads.Result.Failed(Reply.Failure why) -> {
                watched.fail();
                yield why;
            }
            case KeyReads.Result.Seen(var records, boolean _) -> {
                records.forEach((key, record) -> watched.revisions()
                        .putIfAbsent(key, record.map(Record::revision).orElse(Revision.NONE)));
                yield Reply.OK;
            }
        };
    }

    private void control(Prepared.Action action, CommandFamily family, long startNanos, int bytes) {
        switch (action) {
            case MULTI -> reply(family, startNanos, transactions.begin());
            case DISCARD -> reply(family, startNanos, transactions.discard());
            case UNWATCH -> reply(family, startNanos, transactions.unwatch());
            case EXEC -> exec(family, startNanos, bytes);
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

    private void exec(CommandFamily family, long startNanos, int bytes) {
        switch (transactions.exec()) {
            case Transactions.Exec.Known(Reply reply) -> reply(family, startNanos, reply);
            case Transactions.Exec.Ready(int partition, Pipeline.Work work) ->
                pipeline.add(
                        Set.of(partition),
                        client.protocol(),
                        bytes,
                        callback -> work.start(metered(family, startNanos, callback)));
        }
    }
}
