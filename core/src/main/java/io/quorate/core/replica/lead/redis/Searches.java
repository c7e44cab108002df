package io.quorate.core.replica.lead.redis;

import io.quorate.api.Problem;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.port.SearchEngine;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.ChangeSet;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.LongTask;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.index.IndexUpdate;
import io.quorate.core.replica.index.ReplicaIndexes;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.Next;
import io.quorate.core.replica.lead.pipeline.PipelineRequest;
import io.quorate.core.replica.lead.pipeline.RequestView;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.rules.Rule;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the queries of search indexes linearizable (ADR 125). Queries that arrive together form a <em>group</em>. Once
 * the end of the log is applied, the group needs indexes that equal the applied state: those of the last update if no
 * indexed key has changed or expired since, or else those of a new one. Each query then runs off the event loop, on the
 * snapshot of that update, and is answered like any read.
 *
 * <p>A long request with queries takes the place of a group, and gets the indexes as of its own snapshot (ADR 125).
 */
public final class Searches implements LeaderComponent {
    private static final int MAX_QUERIES = 4_096;
    private static final long PROGRESS_NANOS = 250 * Now.NANOS_PER_MILLI;

    /** How long a query waits for its index to be built. */
    private static final long MAX_BUILD_NANOS = 60_000 * Now.NANOS_PER_MILLI;

    /** The queries at the start of a request. */
    private static final class Search implements LongTask {
        /** A request ends once its replies are this large. */
        private static final long MAX_REPLY_BYTES = 256 << 10;

        final LongRequests.Request request;
        final long arrivedNanos;
        final List<Reply> replies = new ArrayList<>();
        long timeMillis;
        boolean mayWait;

        /** Whether the gateway has been told to wait, so that it expects only one reply. */
        boolean isShortened;

        @Nullable IndexUpdate update;

        Search(LongRequests.Request request, long arrivedNanos) {
            this.request = request;
            this.arrivedNanos = arrivedNanos;
        }

        Optional<Session> retriedSession() {
            return request.batch().attempt().filter(RedisBatch.Attempt::isRetry).map(Session::new);
        }

        @Override
        public void run(Host host) {
            IndexUpdate on = Objects.requireNonNull(update);
            SearchEngine.Session session = on.view().orElseThrow().open(on.snapshot(host), host);
            long bytes = 0;
            for (AtomicCommand each : request.batch().atomicCommands()) {
                Optional<Reply> reply =
                        bytes < MAX_REPLY_BYTES && includes(each) ? run(each, session) : Optional.empty();
                if (reply.isEmpty()) {
                    return;
                }
                replies.add(reply.get());
                bytes += Reply.size(reply.get());
            }
        }

        private Optional<Reply> run(AtomicCommand atomicCommand, SearchEngine.Session session) {
            RedisBatch batch = request.batch();
            List<Reply> results = new ArrayList<>(1);
            for (Arguments command : atomicCommand.commands()) {
                var query = new SearchEngine.Query(
                        batch.database(), command, request.input().scope(), mayWait, batch.isRetry());
                Optional<Reply> result = session.query(query, List.of());
                if (result.isEmpty()) {
                    return result;
                }
                results.add(result.get());
            }
            return Optional.of(atomicCommand.isTransaction() ? new Reply.Array(results) : results.getFirst());
        }
    }

    private record Session(long gateway, int number) {
        Session(RedisBatch.Attempt attempt) {
            this(attempt.gateway(), attempt.session());
        }
    }

    /** @param then receives no update if the store is unreadable */
    private record Reader(long timeMillis, Consumer<Optional<IndexUpdate>> then) {}

    private final LeaderContext leader;
    private final WorkerContext context;
    final ReplicaIndexes indexes;

    /** All searches without a reply. Each is also in one of the collections below. */
    private final Set<Search> all = new LinkedHashSet<>();

    private final List<Search> group = new ArrayList<>();
    private final List<Search> queued = new ArrayList<>();
    private final Set<Search> running = new LinkedHashSet<>();

    /** The sessions of the searches that are retries. */
    private final Set<Session> retries = new LinkedHashSet<>();

    /** The writes that wait for the running update. */
    private final List<Runnable> writers = new ArrayList<>();

    /** The entry that the group waits for; 0 if it waits for an update. */
    private long groupIndex;

    /** The long request that waits instead of a group, and those that wait for their turn. */
    private @Nullable Reader reader;

    private final List<Runnable> readers = new ArrayList<>();

    /** Groups and long requests take turns, so that neither can keep the other waiting. */
    private boolean isTurnOfGroup;

    /** When the current build began; empty if there is none. */
    private OptionalLong buildNanos = OptionalLong.empty();

    private long progressNanos;

    public Searches(LeaderContext leader, ReplicaIndexes indexes) {
        this.leader = leader;
        this.context = leader.worker();
        this.indexes = indexes;
    }

    /** Whether this is a query, or a transaction of nothing else. */
    static boolean includes(AtomicCommand command) {
        return command instanceof Arguments arguments
                ? SearchEngine.isQuery(arguments)
                : command.watched().isEmpty()
                        && !command.commands().isEmpty()
                        && command.commands().stream().allMatch(SearchEngine::isQuery);
    }

    /** Whether a database may have an index. If not, a query is an ordinary command, which fails. */
    boolean mayHaveIndex(Database database, RequestView view) {
        if (!database.isSharded()
                && !indexes.isActive()
                && view.read(Space.KEYS, InternalRecord.INDEXES.in(database)).isPresent()) {
            indexes.compareAll();
        }
        return !database.isSharded() && indexes.isActive();
    }

    /**
     * Whether a search will store its reply in the retry session of this request, which must then wait. The search would
     * otherwise replace the record of a later write, whose retry would then run again.
     */
    boolean usesSessionOf(RedisBatch request) {
        return !retries.isEmpty()
                && request.attempt().map(Session::new).filter(retries::contains).isPresent();
    }

    /** Whether a write has to {@link #await} the running update, so that the indexes do not fall behind. */
    boolean delays(ChangeSet changes) {
        return indexes.isBehind()
                && changes.usedKeys.stream().anyMatch(key -> key.isChanged() && indexes.covers(key.storedKey()));
    }

    void await(Runnable writer) {
        writers.add(writer);
    }

    int waitingWriters() {
        return writers.size() + readers.size();
    }

    Next next(LongRequests.Request request) {
        if (all.size() == MAX_QUERIES) {
            return new Next.Reject(Problem.OVERLOADED, "too many searches are queued");
        }
        return new Next.AwaitTurn(_ -> {
            Search search = new Search(request, context.nanos());
            request.pending().yielded();
            if (all.isEmpty()) {
                progressNanos = context.nanos() + PROGRESS_NANOS;
                context.wakeBy(progressNanos);
            }
            all.add(search);
            search.retriedSession().ifPresent(retries::add);
            queued.add(search);
            context.touch(leader.replica().partition);
        });
    }

    /** Whether a long request may {@link #read} now. */
    boolean isIdle() {
        return group.isEmpty() && reader == null && !indexes.isUpdating();
    }

    void awaitIdle(Runnable request) {
        readers.add(request);
    }

    /** Supplies the indexes as of an entry that is not applied yet. */
    void read(Entry entry, Consumer<Optional<IndexUpdate>> then) {
        reader = new Reader(entry.logTimeMillis(), then);
        groupIndex = entry.index();
        isTurnOfGroup = true;
        indexes.reserve(true);
    }

    /** Whether a long request may be put off until the indexes are built. It returns to its gateway, so its age is unknown. */
    boolean mayAwaitBuild() {
        return context.nanos() - buildNanos.orElse(context.nanos()) < MAX_BUILD_NANOS;
    }

    /** Forms the next group or resumes the long requests, unless one of them or an update runs. */
    public void advance() {
        if (isTurnOfGroup || readers.isEmpty()) {
            formGroup();
        }
        if (isIdle() && !readers.isEmpty()) {
            take(readers).forEach(Runnable::run);
            formGroup();
        }
    }

    private void formGroup() {
        if (queued.isEmpty() || !isIdle()) {
            return;
        }
        isTurnOfGroup = false;
        long nowMillis = leader.openEntry().logTimeMillis();
        for (Search search : take(queued)) {
            Claim claim = Claim.toList(search.request.batch().database().prefix());
            if (!leader.locks().isEmpty()
                    && leader.locks().blocks(claim)
                    && context.rules.enforces(Rule.SEARCH_AWAITS_LOCKS)) {
                end(search, new Next.AwaitLocks(claim));
            } else {
                search.timeMillis = nowMillis;
                group.add(search);
            }
        }
        if (group.isEmpty()) {
            return;
        }
        if (indexes.expiresBy(nowMillis)) {
            leader.openEntry().advanceTimeTo(nowMillis);
        }
        groupIndex = leader.openEntry().lastAssignedIndex();
        indexes.reserve(true);
        if (groupIndex <= leader.replica().table.applied().index()) {
            reached();
        }
    }

    /** The indexes have noted the entry. No later one is applied yet, so no write is applied in part. */
    public void applied(Entry entry) {
        if (entry.index() == groupIndex) {
            reached();
            context.touch(leader.replica().partition);
        }
    }

    private void reached() {
        groupIndex = 0;
        indexes.reserve(false);
        Optional<IndexUpdate> current =
                indexes.current(reader == null ? group.getFirst().timeMillis : reader.timeMillis());
        if (current.isPresent()) {
            supply(current);
            take(group).forEach(search -> start(search, current.get()));
            indexes.tick();
        } else {
            indexes.update();
        }
    }

    private void supply(Optional<IndexUpdate> update) {
        Reader waiting = reader;
        reader = null;
        if (waiting != null) {
            waiting.then().accept(update);
        }
    }

    /** An update has ended. */
    public void updated() {
        buildNanos = indexes.isBuilding() ? OptionalLong.of(buildNanos.orElse(context.nanos())) : OptionalLong.empty();
        if (groupIndex == 0) {
            supply(indexes.latest());
        }
        for (Search search : groupIndex == 0 ? take(group) : List.<Search>of()) {
            if (indexes.latest().isEmpty()) {
                giveBack(search);
            } else if (indexes.expiresBy(search.timeMillis)) {
                queued.add(search);
            } else {
                start(search, indexes.latest().get());
            }
        }
        advance();
        indexes.tick();
        take(writers).forEach(Runnable::run);
    }

    private void start(Search search, IndexUpdate update) {
        search.update = update;
        search.mayWait = context.nanos() - search.arrivedNanos < MAX_BUILD_NANOS;
        running.add(search);
        indexes.query(update, search);
    }

    public void taskEnded(LongTask task) {
        if (!(task instanceof Search search) || !running.remove(search)) {
            return;
        }
        if (!search.replies.isEmpty()) {
            search.replies
                    .subList(0, search.isShortened ? 1 : search.replies.size())
                    .forEach(search.request.log()::add);
            end(search, search.request.finish().get());
        } else if (indexes.isReadable()) {
            queued.add(search);
            advance();
        } else {
            giveBack(search);
        }
    }

    private void end(Search search, Next next) {
        remove(search);
        PipelineRequest pending = search.request.pending();
        pending.deadlineNanos = Math.max(pending.deadlineNanos, context.nanos() + context.settings.stallNanos());
        pending.proceed(next);
    }

    private void giveBack(Search search) {
        remove(search);
        leader.replica().notLeader(search.request.pending().origin);
    }

    private void remove(Search search) {
        all.remove(search);
        search.retriedSession().ifPresent(retries::remove);
    }

    private static <T> List<T> take(List<T> list) {
        List<T> taken = List.copyOf(list);
        list.clear();
        return taken;
    }

    @Override
    public void tick() {
        if (all.isEmpty()) {
            return;
        }
        if (progressNanos <= context.nanos()) {
            progressNanos = context.nanos() + PROGRESS_NANOS;
            for (Search search : List.copyOf(all)) {
                if (context.nanos() - search.arrivedNanos >= PROGRESS_NANOS) {
                    search.isShortened = true;
                    leader.longLocks().reportProgress(search.request.pending().origin);
                }
            }
        }
        context.wakeBy(progressNanos);
    }

    @Override
    public void stepDown() {
        indexes.reserve(false);
        context.wakeBy(indexes.isActive() ? context.nanos() : Long.MAX_VALUE);
        List.copyOf(all).forEach(this::giveBack);
        take(readers).forEach(Runnable::run);
        take(writers).forEach(Runnable::run);
    }
}
