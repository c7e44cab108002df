package io.quorate.server.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.access.Refusal;
import io.quorate.core.access.Rights;
import io.quorate.core.replica.state.Answers;
import io.quorate.server.redis.command.ClientState;
import io.quorate.server.redis.command.CommandFamily;
import io.quorate.server.redis.command.CommandSpec;
import io.quorate.server.redis.command.CommandTable;
import io.quorate.server.redis.command.Prepared;
import io.quorate.server.redis.command.UnsupportedCommands;
import io.quorate.server.redis.execution.Cluster;
import io.quorate.server.redis.execution.KeyOperation;
import io.quorate.server.redis.execution.KeyReads;
import io.quorate.server.redis.execution.KeyWork;
import io.quorate.server.redis.execution.ReadBudget;
import io.quorate.server.redis.execution.RedisLimits;
import io.quorate.server.redis.protocol.Arguments;
import io.quorate.server.redis.protocol.Errors;
import io.quorate.server.redis.protocol.RefusedException;
import io.quorate.server.redis.protocol.Reply;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** What a client says on one connection, command by command, without the socket. Used on the event loop only. */
final class Conversation {
    private static final Reply.Failure NOT_READY =
            Errors.of(Problem.NOT_READY, "this worker does not know the cluster's map yet" + Answers.SEE_STATUS);

    /** The first words of a browser that a web page has directed here. */
    private static final Set<String> OF_HTTP = Set.of("POST", "HOST:");

    /** What is answered to those who have not signed in. */
    private static final Set<String> BEFORE_SIGN_IN = Set.of("AUTH", "HELLO", "QUIT", "RESET");

    private final Cluster cluster;
    private final ClientState client;
    private final Pipeline pipeline;
    private final CommandMeter meter;
    private final Transactions transactions;
    private boolean ended;

    Conversation(Cluster cluster, ClientState client, Pipeline pipeline, CommandMeter meter) {
        this.cluster = cluster;
        this.client = client;
        this.pipeline = pipeline;
        this.meter = meter;
        this.transactions = new Transactions(cluster, client);
    }

    /** Whether the client wants no more than the answers that it is owed. */
    boolean isEnded() {
        return ended;
    }

    /** Takes a command in. */
    void take(List<Bytes> words, int bytes) {
        Arguments arguments = new Arguments(words);
        String name = arguments.word(0);
        if (OF_HTTP.contains(name)) {
            ended = true;
            return;
        }
        client.registry().countCommand();
        Optional<CommandSpec> spec = CommandTable.find(name);
        client.sent(spec.map(CommandSpec::name).orElse("NULL"));
        CommandFamily family = spec.map(CommandSpec::family).orElse(CommandFamily.OTHER);
        try {
            if (!BEFORE_SIGN_IN.contains(name) && !client.rights().any()) {
                throw notAllowed(name);
            }
            if (spec.isEmpty()) {
                throw new RefusedException(UnsupportedCommands.told(arguments));
            }
            if (!spec.get().takes(arguments.count())) {
                throw Errors.arity(arguments.name());
            }
            if (client.isAstray() && family.isAboutKeys()) {
                ended = true;
                throw new RefusedException("ERR the database that was selected does not exist, only 0 does; nothing was"
                        + " done, and the connection is closed");
            }
            checkKeys(spec.get().keys(arguments), spec.get());
            take(family, bytes, spec.get(), arguments);
        } catch (RefusedException refused) {
            client.transaction().ifPresent(ClientState.Transaction::abort);
            answer(family, System.nanoTime(), refused.reply());
        }
    }

    private RefusedException notAllowed(String command) {
        Refusal refusal = client.settings().access().refuse(client.caller(), command);
        return switch (refusal.problem()) {
            case UNAUTHENTICATED -> new RefusedException("NOAUTH Authentication required.");
            case FORBIDDEN -> Errors.notAllowed(command);
            default -> new RefusedException(Errors.of(refusal).text());
        };
    }

    /** As with Redis, a command that may change a key needs the right to, whether it does or not. */
    private void checkKeys(List<Bytes> keys, CommandSpec spec) throws RefusedException {
        Rights rights = client.rights();
        boolean writes = spec.flags().contains("write");
        for (Bytes key : keys) {
            if (!(writes ? rights.write(key) : rights.read(key))) {
                throw notAllowed(spec.name());
            }
            if (key.isEmpty()) {
                throw new RefusedException("ERR a key has at least one byte here");
            }
            if (key.length() > Limits.MAX_KEY_BYTES) {
                throw new RefusedException("ERR the key is longer than " + Limits.MAX_KEY_BYTES + " bytes");
            }
        }
    }

    private void take(CommandFamily family, int bytes, CommandSpec spec, Arguments arguments) throws RefusedException {
        long begun = System.nanoTime();
        Optional<ClientState.Transaction> transaction = client.transaction();
        Prepared prepared;
        try {
            prepared = spec.preparation().of(arguments, client);
        } catch (RefusedException refused) {
            if (transaction.isEmpty()) {
                throw refused;
            }
            // As Redis does: what is wrong with arguments shows when the transaction is executed.
            prepared = Prepared.known(refused.reply());
        }
        if (transaction.isPresent() && !(prepared instanceof Prepared.Control)) {
            answer(family, begun, transactions.queue(transaction.get(), spec, prepared, bytes));
            return;
        }
        switch (prepared) {
            case Prepared.Immediate(var reply) -> answer(family, begun, reply.get());
            case Prepared.OverKeys(KeyOperation operation) -> overKeys(family, begun, bytes, operation);
            case Prepared.Alone(Prepared.Task task) -> {
                if (cluster.partitioning().isEmpty()) {
                    answer(family, begun, NOT_READY);
                } else {
                    pipeline.addAlone(
                            client.protocol(),
                            bytes,
                            whenDone -> task.run(cluster, client.ledger(), metered(family, begun, whenDone)));
                }
            }
            case Prepared.SignIn(int protocol, var work) ->
                pipeline.addAlone(protocol, bytes, whenDone -> work.accept(metered(family, begun, whenDone)));
            case Prepared.Watch(List<Bytes> keys) -> watch(family, begun, bytes, keys);
            case Prepared.Control(Prepared.Verb verb) -> control(verb, family, begun, bytes);
        }
    }

    private void answer(CommandFamily family, long begunNanos, Reply reply) {
        metered(family, begunNanos, known -> pipeline.answer(known, client.protocol()))
                .accept(reply);
    }

    private Consumer<Reply> metered(CommandFamily family, long begunNanos, Consumer<Reply> whenDone) {
        return reply -> {
            meter.answered(family.label(), outcome(reply), System.nanoTime() - begunNanos);
            whenDone.accept(reply);
        };
    }

    /** The words of errors are few, and none comes from a client. */
    private static String outcome(Reply reply) {
        return reply instanceof Reply.Failure(String text)
                ? text.substring(0, text.indexOf(' ')).toLowerCase(Locale.ROOT)
                : "ok";
    }

    private void overKeys(CommandFamily family, long begun, int bytes, KeyOperation operation) throws RefusedException {
        Optional<Partitioning> partitioning = cluster.partitioning();
        if (partitioning.isEmpty()) {
            answer(family, begun, NOT_READY);
            return;
        }
        Set<Integer> partitions = partitions(partitioning.get(), operation.keys());
        boolean mayBeSplit = operation.split().isPresent() && !client.settings().strictMultikey();
        if (partitions.size() > 1 && !mayBeSplit) {
            throw new RefusedException(Errors.CROSS_SLOT);
        }
        pipeline.add(
                partitions,
                client.protocol(),
                bytes,
                whenDone -> KeyWork.run(
                        cluster, partitioning.get(), operation, client.ledger(), metered(family, begun, whenDone)));
    }

    private static Set<Integer> partitions(Partitioning partitioning, List<Bytes> keys) {
        if (keys.size() == 1) {
            return Set.of(partitioning.of(keys.getFirst()));
        }
        Set<Integer> partitions = new TreeSet<>();
        keys.forEach(key -> partitions.add(partitioning.of(key)));
        return partitions;
    }

    private void watch(CommandFamily family, long begun, int bytes, List<Bytes> keys) throws RefusedException {
        Optional<Partitioning> partitioning = cluster.partitioning();
        if (partitioning.isEmpty()) {
            answer(family, begun, NOT_READY);
            return;
        }
        ClientState.Watched watched = client.watched();
        Set<Integer> partitions = new TreeSet<>(partitions(partitioning.get(), keys));
        watched.partition().ifPresent(partitions::add);
        if (partitions.size() > 1) {
            throw new RefusedException(Errors.CROSS_SLOT);
        }
        if (watched.revisions().size() + keys.size() > RedisLimits.MAX_WATCHED) {
            throw new RefusedException("ERR a connection watches at most " + RedisLimits.MAX_WATCHED + " keys");
        }
        watched.in(partitions.iterator().next());
        pipeline.add(
                partitions,
                client.protocol(),
                bytes,
                whenDone -> new KeyReads(
                                cluster,
                                keys.stream().distinct().toList(),
                                new ReadBudget(),
                                result -> metered(family, begun, whenDone).accept(watching(watched, result)))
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

    private void control(Prepared.Verb verb, CommandFamily family, long begun, int bytes) {
        switch (verb) {
            case MULTI -> answer(family, begun, transactions.begin());
            case DISCARD -> answer(family, begun, transactions.discard());
            case UNWATCH -> answer(family, begun, transactions.unwatch());
            case EXEC -> exec(family, begun, bytes);
            case RESET -> {
                client.reset();
                answer(family, begun, new Reply.Simple("RESET"));
            }
            case QUIT -> {
                answer(family, begun, Reply.OK);
                ended = true;
            }
        }
    }

    private void exec(CommandFamily family, long begun, int bytes) {
        switch (transactions.exec()) {
            case Transactions.Exec.Known(Reply reply) -> answer(family, begun, reply);
            case Transactions.Exec.Ready(int partition, Pipeline.Work work) ->
                pipeline.add(
                        Set.of(partition),
                        client.protocol(),
                        bytes,
                        whenDone -> work.begin(metered(family, begun, whenDone)));
        }
    }
}
