package io.quorate.client.recipe;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.client.Codec;
import io.quorate.client.ReadOptions;
import io.quorate.client.ReadResult;
import io.quorate.client.Refusal;
import io.quorate.client.call.ClientCalls;
import io.quorate.client.transaction.Transaction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The reads and writes of one attempt, and the atomic batch that validates the reads and applies the writes. */
final class BufferedTransaction implements Transaction {
    /** @param sentNanos when the read was sent, from which its remaining TTL counts */
    private record Read(Optional<ReadResult.Found> found, long sentNanos) {}

    private final ClientCalls calls;
    private final Set<Bytes> keys = new HashSet<>();
    private final Map<Bytes, Read> reads = new LinkedHashMap<>();

    /** Empty for a deletion. */
    private final Map<Bytes, Optional<Command.Put>> writes = new LinkedHashMap<>();

    private Optional<Refusal> failedRead = Optional.empty();
    private boolean ended;

    BufferedTransaction(ClientCalls calls) {
        this.calls = calls;
    }

    @Override
    public Optional<Value> get(Bytes key) {
        use(key);
        Optional<Command.Put> written = writes.get(key);
        return written != null
                ? written.map(Command.Put::value)
                : reads.computeIfAbsent(key, this::read).found().map(ReadResult.Found::value);
    }

    private Read read(Bytes key) {
        long sentNanos = System.nanoTime();
        ReadResult result = calls.read(key, ReadOptions.linearizable()).run();
        if (result instanceof ReadResult.NotServed failed) {
            failedRead = Optional.of(failed.why());
        }
        return new Read(result.orThrow(), sentNanos);
    }

    @Override
    public void put(Bytes key, Value value, Lifetime lifetime) {
        use(key);
        writes.put(key, Optional.of(new Command.Put(key, value, Condition.ALWAYS, lifetime)));
    }

    @Override
    public <T> T update(String name, Codec<T> codec, Function<Optional<T>, T> function) {
        T updated = function.apply(get(name, codec));
        Bytes key = Bytes.utf8(name);
        Optional<Command.Put> written = writes.get(key);
        put(
                key,
                codec.encode(updated),
                written == null
                        ? new Lifetime.Keep()
                        : written.map(Command.Put::lifetime).orElse(Lifetime.FOREVER));
        return updated;
    }

    @Override
    public void delete(Bytes key) {
        use(key);
        writes.put(key, Optional.empty());
    }

    private void use(Bytes key) {
        if (ended) {
            throw new IllegalStateException("this transaction has ended; use it only inside its function");
        }
        if (keys.size() == WriteRequest.MAX_COMMANDS && !keys.contains(key)) {
            throw new IllegalStateException("a transaction can use at most " + WriteRequest.MAX_COMMANDS + " keys");
        }
        keys.add(key);
    }

    void end() {
        ended = true;
    }

    Optional<Refusal> failedRead() {
        return failedRead;
    }

    /** Discards the writes, so that the batch only validates the reads. */
    void rollBack() {
        writes.clear();
    }

    /** Returns the batch. It is empty if nothing was written and at most one key was read, which needs no validation. */
    List<Command> commands() {
        List<Command> commands = new ArrayList<>();
        writes.forEach((key, write) ->
                commands.add(write.<Command>map(put -> new Command.Put(key, put.value(), unchanged(key), lifetime(put)))
                        .orElseGet(() -> new Command.Delete(key, unchanged(key)))));
        if (!writes.isEmpty() || reads.size() > 1) {
            reads.keySet().stream()
                    .filter(key -> !writes.containsKey(key))
                    .forEach(key -> commands.add(new Command.Get(key, unchanged(key))));
        }
        return commands;
    }

    private Condition unchanged(Bytes key) {
        Read read = reads.get(key);
        return read == null
                ? Condition.ALWAYS
                : Condition.hasRevision(
                        read.found().map(ReadResult.Found::revision).orElse(Revision.NONE));
    }

    /** A batch cannot keep a TTL, so the put sets what remains of the one that was read. */
    private Lifetime lifetime(Command.Put put) {
        Read read = reads.get(put.key());
        if (read == null || !(put.lifetime() instanceof Lifetime.Keep)) {
            return put.lifetime();
        }
        return read.found()
                .flatMap(ReadResult.Found::timeToLive)
                .map(left -> left.minusNanos(System.nanoTime() - read.sentNanos()))
                .<Lifetime>map(left -> new Lifetime.For(Math.max(1, left.toMillis())))
                .orElse(Lifetime.FOREVER);
    }
}
