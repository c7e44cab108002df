package io.quorate.node.training;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.access.Permissions;
import io.quorate.core.key.Database;
import io.quorate.core.log.PageKeys;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.ChangeSet;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.PartitionView;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.core.redis.UsedKey;
import io.quorate.lua.LuaEngine;
import io.quorate.redis.Interpreter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Runs commands on maps in memory. It shares no state with a worker, and its keys never expire. Not thread-safe. */
final class ScratchPartition implements PartitionView, Budget.Allowance {
    private static final Keyspace.Context CONTEXT =
            new Keyspace.Context(new Database(1), 0, Integer.MAX_VALUE, KeyspaceEvents.NONE, RedisEnvironment.NONE);
    private static final Revision REVISION = new Revision(1, 1);

    private final Map<Bytes, Record> keys = new HashMap<>();
    private final TreeMap<Bytes, Bytes> pages = new TreeMap<>();
    private final ScriptEngine scripts = new LuaEngine();
    private long serial;

    /** @param isLong whether it has the budget of a long request, or that of the event loop */
    Reply run(Arguments command, boolean isLong) {
        if (!command.keyword(0).equals("EVAL")) {
            return run(command, Map.of(), isLong);
        }
        try {
            ScriptEngine.Program program = scripts.load(command.at(1));
            List<Bytes> words = new ArrayList<>(command.argv());
            words.set(0, Bytes.utf8("EVALSHA"));
            words.set(1, program.sha1());
            return run(new Arguments(words), Map.of(program.sha1(), program), isLong);
        } catch (CommandException invalid) {
            return invalid.reply();
        }
    }

    private Reply run(Arguments command, Map<Bytes, ScriptEngine.Program> programs, boolean isLong) {
        Budget budget = isLong ? new Budget(this) : new Budget();
        Keyspace keyspace = new Keyspace();
        keyspace.begin(CONTEXT, this, budget);
        Reply reply = new Interpreter(keyspace)
                .run(command, new CommandEngine.Scope("", Permissions.ALL, programs, _ -> true, Optional.empty()));
        keyspace.changes().complete(this, KeyspaceEvents.NONE, budget);
        if (!budget.isExceeded()) {
            apply(keyspace.changes());
        }
        return reply;
    }

    private void apply(ChangeSet changes) {
        changes.pages()
                .forEachChange((key, content) -> pages.compute(key, (_, _) -> content.isEmpty() ? null : content));
        changes.droppedIds.forEach(id -> pages.subMap(id, PageKeys.end(id)).clear());
        for (UsedKey used : changes.usedKeys) {
            if (used.isChanged() && used.write() instanceof Command.Put put) {
                keys.put(used.storedKey(), Record.of(put.value(), REVISION, 0, Record.NEVER));
            } else if (used.isChanged()) {
                keys.remove(used.storedKey());
            }
        }
    }

    @Override
    public Optional<Record> unexpired(Bytes storedKey) {
        return Optional.ofNullable(keys.get(storedKey));
    }

    @Override
    public Page page(Bytes prefix, Bytes from, int limit) {
        return Page.EMPTY;
    }

    @Override
    public Optional<Bytes> collectionPage(Bytes pageKey) {
        return Optional.ofNullable(pages.get(pageKey));
    }

    @Override
    public Bytes newCollectionId(Bytes databasePrefix) {
        return PageKeys.id(databasePrefix, REVISION, ++serial);
    }

    @Override
    public long maxWork() {
        return Integer.MAX_VALUE;
    }

    @Override
    public boolean reserve(long bytes) {
        return true;
    }

    @Override
    public boolean isCancelled() {
        return false;
    }
}
