package io.quorate.simulation.transaction;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.key.LongKeys;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.simulation.cluster.SimulatedRedis;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A call on one or more keys: it reads some, and then sets or deletes some.
 *
 * @param token the value that it stores, which is unique. A call that deletes several keys also stores it
 * @param absent the keys that must not exist for it to take effect
 */
record TransactionCall(String token, List<Bytes> reads, List<Bytes> absent, List<Bytes> puts, List<Bytes> deletes) {
    static final Bytes PREFIX = Bytes.utf8("account-");
    private static final int SHORT_KEYS = 6;

    /** The last one is long. */
    static final List<Bytes> KEYS = IntStream.rangeClosed(0, SHORT_KEYS)
            .mapToObj(number ->
                    Bytes.utf8("account-" + number + "~".repeat(number < SHORT_KEYS ? 0 : LongKeys.SHORT_BYTES)))
            .toList();

    private static final int FURTHER_KEYS = 2;
    private static final Bytes PADDING = Bytes.utf8("~".repeat(300));

    static TransactionCall random(String token, boolean mayUseLongKey, RandomGenerator random) {
        List<Bytes> keys = new ArrayList<>(mayUseLongKey ? KEYS : KEYS.subList(0, SHORT_KEYS));
        Collections.shuffle(keys, random);
        var call =
                new TransactionCall(token, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        boolean writes = random.nextInt(10) < 7;
        for (Bytes key : keys.subList(0, 1 + random.nextInt(4))) {
            int kind = writes ? random.nextInt(12) : 0;
            if (kind < 7) {
                call.reads.add(key);
            }
            if (kind >= 4) {
                (kind == 11 || kind == 10 ? call.deletes : call.puts).add(key);
            }
        }
        if (call.puts.isEmpty() && call.keys().size() > 1 && call.writes()) {
            call.puts.add(call.deletes.removeFirst());
        } else if (!call.puts.isEmpty() && random.nextInt(8) == 0) {
            call.absent.add(keys.getLast());
        }
        return call;
    }

    static TransactionCall reading(List<Bytes> keys) {
        return new TransactionCall("", keys, List.of(), List.of(), List.of());
    }

    boolean writes() {
        return !puts.isEmpty() || !deletes.isEmpty();
    }

    boolean changes(Bytes key) {
        return puts.contains(key) || deletes.contains(key);
    }

    List<Bytes> keys() {
        return Stream.of(reads, absent, puts, deletes)
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** The results of the reads come first. */
    List<Command> commands() {
        List<Command> commands = new ArrayList<>();
        reads.forEach(key -> commands.add(new Command.Get(key)));
        absent.forEach(key -> commands.add(new Command.Get(key, new Condition.Absent())));
        puts.forEach(key -> commands.add(new Command.Put(key, Value.raw(Bytes.utf8(token), ""))));
        deletes.forEach(key -> commands.add(new Command.Delete(key)));
        return commands;
    }

    /** The replies to the reads come first. */
    AtomicCommand atomicCommand() {
        List<Arguments> commands = new ArrayList<>();
        reads.forEach(key -> commands.add(command("GET", key)));
        puts.forEach(key -> commands.add(command("SET", key, Bytes.utf8(token))));
        deletes.forEach(key -> commands.add(command("DEL", key)));
        return AtomicCommand.transaction(commands, watched());
    }

    /** Returns the call as a long request. If it writes, further keys spread it over several entries. */
    AtomicCommand longRequest() {
        AtomicCommand plain = atomicCommand();
        String hashTag = "{" + keys().getFirst() + "}";
        List<Arguments> commands = new ArrayList<>(plain.commands());
        for (int number = 0; writes() && number < FURTHER_KEYS; number++) {
            // The changes are logged in the order in which their keys are first used.
            commands.add(
                    number == 0 ? reads.size() : commands.size(),
                    command("SET", Bytes.utf8(hashTag + number), PADDING));
        }
        commands.add(SimulatedRedis.longWith(hashTag));
        return AtomicCommand.transaction(commands, watched());
    }

    private Map<Bytes, Revision> watched() {
        return absent.isEmpty() ? Map.of() : Map.of(absent.getFirst(), Revision.NONE);
    }

    static Arguments command(String name, Bytes... arguments) {
        return new Arguments(
                Stream.concat(Stream.of(Bytes.utf8(name)), Stream.of(arguments)).toList());
    }
}
