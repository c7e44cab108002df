package io.quorate.core.replica.index;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.key.Database;
import io.quorate.core.port.SearchEngine;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.PartitionView;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.UsedKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The queries of a transaction or script that runs as a long request (ADR 125). They read indexes that equal the request's
 * snapshot, and the engine adds what the request has written. The event loop uses this only while the request does not run.
 */
public final class OwnQueries {
    private static final int LISTED_KEYS = 1_000;

    /** The last values of the written keys that the engine knows of; empty for a deletion. */
    private final Map<Bytes, Optional<Value>> written = new LinkedHashMap<>();

    private SearchEngine.@Nullable View view;
    private SearchEngine.@Nullable Session session;
    private boolean mayWait;
    private boolean isPostponed;

    /** @param mayWait whether the request may be put off until an index is built */
    public void attach(SearchEngine.View indexes, boolean mayWait) {
        this.view = indexes;
        this.mayWait = mayWait;
    }

    public boolean isAttached() {
        return view != null;
    }

    /** Whether the request has to run again, because it had no indexes or one of them is being built. */
    public boolean isPostponed() {
        return isPostponed;
    }

    /** The log time at which the results may change although nothing is written. */
    public long expiresMillis() {
        return view == null ? Record.NEVER : view.expiresMillis();
    }

    public Reply run(Arguments command, Keyspace keyspace, CommandEngine.Scope scope, Budget.Allowance allowance) {
        if (session == null && view != null) {
            session = view.open(new Written(keyspace), allowance);
        }
        var query = new SearchEngine.Query(keyspace.context().database(), command, scope, mayWait, false);
        Optional<Reply> reply = session == null ? Optional.empty() : session.query(query, takeWrites(keyspace));
        if (reply.isEmpty()) {
            isPostponed = true;
            keyspace.budget().stop("TRYAGAIN the search indexes are not available");
        }
        return reply.orElse(Reply.NULL);
    }

    /** Every write stores a new value, but one that changes only the pages of a hash stores an equal one. */
    @SuppressWarnings("ReferenceEquality")
    private List<Bytes> takeWrites(Keyspace keyspace) {
        List<Bytes> keys = new ArrayList<>();
        for (UsedKey used : keyspace.changes().usedKeys) {
            Optional<Value> known = written.get(used.storedKey());
            if (known != null || used.isChanged()) {
                Value value = used.write() instanceof Command.Put put ? put.value() : null;
                if (known == null || known.orElse(null) != value) {
                    written.put(used.storedKey(), Optional.ofNullable(value));
                    keys.add(used.storedKey());
                }
            }
        }
        keyspace.budget().charge(keyspace.changes().usedKeys.size());
        return keys;
    }

    /** The keys as the commands of the request see them, in Unix time. Its listings lack the keys that it has created. */
    private final class Written implements SearchEngine.Snapshot {
        private final Keyspace keyspace;

        Written(Keyspace keyspace) {
            this.keyspace = keyspace;
        }

        @Override
        public long timeMillis() {
            return keyspace.nowMillis();
        }

        @Override
        public Optional<Record> key(Bytes storedKey) {
            Optional<Value> own = written.get(storedKey);
            return own == null ? keyspace.partition().unexpired(storedKey) : own.map(this::record);
        }

        @Override
        public Optional<Record> page(Bytes pageKey) {
            return Optional.ofNullable(keyspace.changes().pages().readOnce(CollectionType.HASH, pageKey))
                    .map(content -> record(Value.raw(content, Value.OCTET_STREAM)));
        }

        private Record record(Value value) {
            return Record.of(value, Revision.NONE, timeMillis(), Record.NEVER);
        }

        @Override
        public PartitionView.Page list(Bytes prefix, Bytes from) {
            return keyspace.partition().page(prefix, from, LISTED_KEYS);
        }

        @Override
        public long countKeys(Database database) {
            return 0;
        }
    }
}
