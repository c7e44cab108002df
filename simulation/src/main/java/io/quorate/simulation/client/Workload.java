package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.Lifetime;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.WriteName;
import io.quorate.api.WriteRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates writes of every kind. Each kind has its own keys. */
final class Workload {
    private static final int PLAIN = 9;
    private static final int TAGGED = 4;
    private static final double IDEMPOTENT = 0.4;
    private static final double ALL_ACKS = 0.03;
    private static final double CLEARS = 0.003;
    private static final double EXPLAINED = 0.03;
    private static final int MAX_TTL_MILLIS = 4_000;

    /** These keys share a hash tag, and therefore a partition. */
    private static final String HASH_TAG = "{paired}";

    /** The kind of each key, by its number. */
    private static final List<String> KINDS = Stream.of(
                    Collections.nCopies(PLAIN, "key"),
                    Collections.nCopies(3, "moved"),
                    Collections.nCopies(2, "counted"),
                    Collections.nCopies(3, "compared"),
                    Collections.nCopies(3, "brief"),
                    Collections.nCopies(TAGGED, HASH_TAG))
            .flatMap(List::stream)
            .toList();

    private final RandomGenerator random;

    Workload(RandomGenerator random) {
        this.random = random;
    }

    Bytes key() {
        return key(random.nextInt(KINDS.size()));
    }

    /** Returns those that take unconditional writes. */
    static Stream<Bytes> plainKeys() {
        return keys().limit(PLAIN);
    }

    static Stream<Bytes> keys() {
        return IntStream.range(0, KINDS.size()).mapToObj(Workload::key);
    }

    private static Bytes key(int number) {
        return Bytes.utf8(KINDS.get(number) + "-" + number);
    }

    /**
     * Returns a random write of the key.
     *
     * @param callId unique among all calls
     * @param last returns a key's last acknowledged revision
     * @param sessionWriteId returns a session write ID for the given content, if a session is open
     */
    WriteRequest write(
            Bytes key,
            long callId,
            Function<Bytes, Revision> last,
            long wallMillis,
            Function<Bytes, Optional<WriteName>> sessionWriteId) {
        if (random.nextDouble() < CLEARS) {
            return WriteRequest.of(new Command.Clear(key));
        }
        List<Command> commands = key.toString().startsWith(HASH_TAG)
                ? atomicBatch(key, callId, last)
                : List.of(command(key, callId, last.apply(key), wallMillis));
        boolean idempotent = random.nextDouble() < IDEMPOTENT;
        Bytes text = Bytes.utf8("call-" + callId);
        Optional<WriteName> inSession =
                idempotent && random.nextBoolean() ? sessionWriteId.apply(text) : Optional.empty();
        Optional<WriteName> keyed =
                idempotent ? Optional.of(IdempotencyKey.of(key, text.toString(), text)) : Optional.empty();
        return new WriteRequest(commands, inSession.or(() -> keyed))
                .withAcks(random.nextDouble() < ALL_ACKS ? WriteRequest.ALL : WriteRequest.AS_THE_CLUSTER)
                .explained(random.nextDouble() < EXPLAINED);
    }

    /** Returns two or three commands on different keys, some with a condition. */
    private List<Command> atomicBatch(Bytes key, long callId, Function<Bytes, Revision> last) {
        int first = KINDS.indexOf(HASH_TAG);
        int from = Integer.parseInt(key.toString().substring(HASH_TAG.length() + 1)) - first;
        int count = 2 + random.nextInt(2);
        List<Command> commands = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Bytes each = key(first + (from + i) % TAGGED);
            Condition condition = random.nextInt(6) == 0 ? expected(last.apply(each)) : Condition.ALWAYS;
            commands.add(batchCommand(each, "value-" + callId + "-" + i, condition));
        }
        return commands;
    }

    private Command batchCommand(Bytes key, String value, Condition condition) {
        double kind = random.nextDouble();
        if (kind < 0.15) {
            return new Command.Delete(key, condition);
        }
        return kind < 0.35
                ? new Command.Get(key, condition)
                : new Command.Put(key, Value.json(value), condition, Lifetime.FOREVER);
    }

    private Command command(Bytes key, long callId, Revision last, long wallMillis) {
        Value value = Value.json("value-" + callId);
        boolean removes = random.nextDouble() < 0.15;
        return switch (key.toString().split("-", 2)[0]) {
            case "moved" -> removes ? new Command.Put(key, value) : replicated(key, value, callId, wallMillis);
            case "counted" -> new Command.Add(key, random.nextInt(-3, 10));
            case "compared" ->
                removes
                        ? new Command.Delete(key, expected(last))
                        : new Command.Put(key, value, expected(last), Lifetime.FOREVER);
            case "brief" -> removes ? new Command.Delete(key) : withTtl(key, value, wallMillis);
            default -> removes ? new Command.Delete(key) : new Command.Put(key, value);
        };
    }

    private Command replicated(Bytes key, Value value, long callId, long wallMillis) {
        long time = wallMillis + random.nextLong(-200, 200);
        return new Command.Replicate(key, value, time, callId % 2 == 0 ? "elsewhere" : "there");
    }

    private Condition expected(Revision last) {
        return last.equals(Revision.NONE) || random.nextInt(10) == 0
                ? new Condition.Absent()
                : new Condition.AnyOf(List.of(last));
    }

    private Command withTtl(Bytes key, Value value, long wallMillis) {
        return switch (random.nextInt(6)) {
            case 0 -> new Command.Retime(key, ttl(wallMillis), Condition.ALWAYS);
            case 1 -> new Command.Put(key, value, new Condition.Exists(), new Lifetime.Keep());
            case 2 -> new Command.Put(key, value, new Condition.Absent(), ttl(wallMillis));
            default -> new Command.Put(key, value, Condition.ALWAYS, ttl(wallMillis));
        };
    }

    private Lifetime ttl(long wallMillis) {
        long millis = 1L + random.nextInt(MAX_TTL_MILLIS);
        return random.nextInt(4) == 0 ? new Lifetime.Until(wallMillis + millis) : new Lifetime.For(millis);
    }
}
