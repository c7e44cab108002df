package io.quorate.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.BlockingCommand;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.redis.collection.GeoCommands;
import io.quorate.redis.collection.HashCommands;
import io.quorate.redis.collection.ListCommands;
import io.quorate.redis.collection.SetCommands;
import io.quorate.redis.collection.SortCommand;
import io.quorate.redis.collection.SortedSetCommands;
import io.quorate.redis.command.CommandIndex;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.json.JsonCommands;
import io.quorate.redis.key.CopyCommands;
import io.quorate.redis.key.ExpiryCommands;
import io.quorate.redis.key.FieldExpiryCommands;
import io.quorate.redis.key.KeyCommands;
import io.quorate.redis.key.ListingCalls;
import io.quorate.redis.key.ObjectCommands;
import io.quorate.redis.rdb.DumpCommands;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.search.IndexCommands;
import io.quorate.redis.stream.StreamCommands;
import io.quorate.redis.string.AssignmentCommands;
import io.quorate.redis.string.BitmapCommands;
import io.quorate.redis.string.HyperLogLogCommands;
import io.quorate.redis.string.NumberCommands;
import io.quorate.redis.string.StringCommands;
import io.quorate.redis.transfer.Elements;
import io.quorate.redis.transfer.TransferCommands;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The table of the commands that a leader runs for clients, and the engine through which the core reaches them. */
public final class LeaderCommands implements CommandEngine {
    public static final CommandEngine ENGINE = new LeaderCommands();

    private static final List<CommandSpec<LeaderCommand>> ALL = Stream.of(
                    StringCommands.all(),
                    AssignmentCommands.all(),
                    NumberCommands.all(),
                    BitmapCommands.all(),
                    HashCommands.all(),
                    ListCommands.all(),
                    SetCommands.all(),
                    SortedSetCommands.all(),
                    StreamCommands.all(),
                    FieldExpiryCommands.all(),
                    GeoCommands.all(),
                    HyperLogLogCommands.all(),
                    JsonCommands.all(),
                    IndexCommands.all(),
                    SortCommand.all(),
                    KeyCommands.all(),
                    CopyCommands.all(),
                    DumpCommands.all(),
                    ObjectCommands.all(),
                    ExpiryCommands.all(),
                    KeylessCommands.all(),
                    ListingCalls.all(),
                    ScriptCalls.all())
            .flatMap(List::stream)
            .map(spec -> spec.withHandler(releasingMemory(spec.handler())))
            .toList();

    /** With the command that only the loader sends, and that no listing shows. */
    private static final List<CommandSpec<LeaderCommand>> RUNNABLE = Stream.concat(
                    ALL.stream(),
                    Stream.of(JsonCommands.REPLAY.withHandler(releasingMemory(JsonCommands.REPLAY.handler()))))
            .toList();

    private static final CommandIndex<LeaderCommand> INDEX = new CommandIndex<>(RUNNABLE);

    private static final CommandIndex<Signature> SIGNATURES =
            new CommandIndex<>(Stream.concat(RUNNABLE.stream(), TransferCommands.all().stream())
                    .map(spec -> spec.<Signature>withHandler(new CommandSignature(spec)))
                    .toList());

    private LeaderCommands() {}

    private static LeaderCommand releasingMemory(LeaderCommand command) {
        return (arguments, keyspace) -> keyspace.budget().endCommand(command.run(arguments, keyspace));
    }

    public static Optional<CommandSpec<LeaderCommand>> find(Arguments command) {
        return INDEX.find(command.at(0));
    }

    public static List<CommandSpec<LeaderCommand>> all() {
        return ALL;
    }

    @Override
    public @Nullable Signature signature(Arguments command) {
        Optional<CommandSpec<Signature>> row = SIGNATURES.find(command.at(0));
        return row.isPresent() ? row.get().handler() : null;
    }

    @Override
    public Optional<BlockingCommand> blocking(Arguments command) {
        return BlockingCommands.of(command);
    }

    @Override
    public Runner runner(Keyspace keyspace) {
        return new Interpreter(keyspace);
    }

    @Override
    public Optional<List<Element>> elements(StoredCollection collection, int limit) {
        Elements.Slice slice = Elements.read(collection, 0, limit);
        return slice.next() == 0 ? Optional.of(slice.elements()) : Optional.empty();
    }

    @Override
    public boolean isIntactDump(Bytes payload) {
        return Payload.isIntact(payload);
    }
}
