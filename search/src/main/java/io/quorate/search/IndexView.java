package io.quorate.search;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.key.Database;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.SearchEngine;
import io.quorate.core.port.SearchEngine.Snapshot;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.search.Content;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.redis.search.IndexInfo;
import io.quorate.search.aggregate.AggregateCommand;
import io.quorate.search.index.Corpus;
import io.quorate.search.index.Layout;
import io.quorate.search.query.Profile;
import io.quorate.search.query.QueryPlan;
import io.quorate.search.query.SearchCommand;
import io.quorate.search.query.TagValues;
import java.io.IOException;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.util.IOUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The indexes of a partition at one snapshot. It finds the index of a query, and runs it there.
 *
 * @param names the indexes of each database, by their names and aliases
 * @param closer runs what may block
 */
record IndexView(
        Map<Database, Map<Bytes, DerivedIndex>> names,
        Map<DerivedIndex, DerivedIndex.State> states,
        KeyRanges covered,
        Cursors cursors,
        LuceneSearch.Settings settings,
        Executor closer)
        implements SearchEngine.View {
    private static final Logger LOG = LoggerFactory.getLogger(IndexView.class);

    /** The limit of a query without the option TIMEOUT, and the most that the option can ask for. */
    private static final long MAX_QUERY_NANOS = TimeUnit.SECONDS.toNanos(30);

    @Override
    public long expiresMillis() {
        long earliest = Record.NEVER;
        for (DerivedIndex.State state : states.values()) {
            earliest = Math.min(earliest, state.expiresMillis());
        }
        return earliest;
    }

    @Override
    public SearchEngine.Work work() {
        return states.values().stream()
                .map(DerivedIndex.State::work)
                .max(Comparator.naturalOrder())
                .orElse(SearchEngine.Work.NONE);
    }

    @Override
    public SearchEngine.Session open(Snapshot snapshot, Budget.Allowance allowance) {
        WrittenIndexes written = new WrittenIndexes(this, snapshot, new Budget(allowance));
        ReusedMemory memory = new ReusedMemory(allowance);
        return (query, keys) -> {
            written.add(keys);
            Optional<Reply> reply = query(query, written, snapshot, memory);
            memory.keepOnly(reply.map(Reply::size).orElse(0L));
            return reply;
        };
    }

    private Optional<Reply> query(
            SearchEngine.Query query, WrittenIndexes written, Snapshot snapshot, Budget.Allowance allowance) {
        Arguments command = query.command();
        String name = command.keyword(0);
        if (command.count()
                < (name.equals("FT.INFO") || name.equals(SearchEngine.MEMBERS)
                        ? 2
                        : name.equals("FT.CURSOR") ? 4 : 3)) {
            return Optional.of(Errors.arity(command.name()).reply());
        }
        DerivedIndex index = null;
        try {
            index = written.find(query.database(), command.at(name.equals("FT.CURSOR") ? 2 : 1))
                    .orElseThrow(() -> IndexCatalog.missing(command));
            if (name.equals(SearchEngine.MEMBERS)) {
                return Optional.of(Reply.array(written.members(index), Reply.Bulk::new));
            }
            DerivedIndex.State state = written.stateOf(index);
            if (name.equals("FT.INFO")) {
                return Optional.of(info(state, query));
            } else if (name.equals("FT.CURSOR")) {
                return Optional.of(cursors.run(index, query));
            } else if (state.isComplete()) {
                return Optional.of(run(name, new QueryCorpus(state, query, snapshot, allowance)));
            }
            String problem = state.problem()
                    .orElse("%.0f%% of it is built; FT.INFO shows the progress".formatted(100 * state.fraction()));
            return state.problem().isEmpty() && query.mayWait()
                    ? Optional.empty()
                    : Optional.of(Errors.failure("TRYAGAIN the index is incomplete: " + problem));
        } catch (CommandException refused) {
            return Optional.of(refused.reply());
        } catch (CorruptionException ofStore) {
            throw ofStore;
        } catch (OutOfMemoryError | StackOverflowError oversized) {
            return Optional.of(
                    Errors.failure(
                            "OOM the query needs more memory than the leader has free: make it smaller, or raise QUORATE_JAVA_OPTS=-Xmx"));
        } catch (IOException | RuntimeException | VirtualMachineError failure) {
            if (index != null && !allowance.isCancelled()) {
                LOG.warn("{} failed on the search index in {}, which will be verified", name, index.path, failure);
                index.suspect();
            }
            return Optional.of(Errors.failure("ERR the query failed; see the log of the leader: "
                    + failure.getClass().getSimpleName()));
        }
    }

    private Reply run(String name, QueryCorpus corpus) throws CommandException {
        Arguments command = corpus.query.command();
        return switch (name) {
            case "FT.SEARCH" -> SearchCommand.run(command, corpus);
            case "FT.TAGVALS" -> TagValues.run(command, corpus);
            case "FT.EXPLAIN" -> Reply.bulk(QueryPlan.of(command, corpus).text());
            case "FT.EXPLAINCLI" ->
                Reply.array(QueryPlan.of(command, corpus).text().lines().toList(), Reply.Simple::new);
            case "FT.PROFILE" ->
                Profile.run(
                        command,
                        corpus,
                        query -> query.keyword(0).equals("FT.SEARCH")
                                ? SearchCommand.run(query, corpus)
                                : cursors.reply(corpus.index, corpus.query, AggregateCommand.run(query, corpus)));
            default -> cursors.reply(corpus.index, corpus.query, AggregateCommand.run(command, corpus));
        };
    }

    /** The reply counts keys, so it needs the permission to read all of them. */
    private Reply info(DerivedIndex.State state, SearchEngine.Query query) throws IOException, CommandException {
        if (!mayReadAll(state.index(), query)) {
            throw Errors.keyNotAllowed();
        }
        DerivedIndex index = state.index();
        IndexInfo.Failures failures = state.failures();
        return IndexInfo.reply(
                index.layout.definition(),
                new IndexInfo.Statistics(
                        IndexStatistics.sizes(state.reader(), index.layout, state.sizeBytes()),
                        index.statistics.activity(),
                        new IndexInfo.Failures(failures.count(), state.problem().or(failures::reason), failures.key()),
                        cursors.count(index),
                        state.fraction(),
                        state.pendingKeys()));
    }

    private static boolean mayReadAll(DerivedIndex index, SearchEngine.Query query) {
        return index.prefixes.stream()
                .allMatch(prefix -> query.scope().permissions().canRead(index.database.storedPrefix(prefix)));
    }

    @Override
    public void close() {
        closer.execute(() -> states.values().stream()
                .map(DerivedIndex.State::reader)
                .filter(Objects::nonNull)
                .forEach(reader -> IOUtils.closeWhileHandlingException(reader::decRef)));
    }

    private final class QueryCorpus implements Corpus {
        final DerivedIndex index;
        final SearchEngine.Query query;
        private final Snapshot snapshot;
        private final Budget.Allowance allowance;
        private final Budget budget;
        private final IndexSearcher searcher;
        private final long deadlineNanos = System.nanoTime() + MAX_QUERY_NANOS;

        QueryCorpus(DerivedIndex.State state, SearchEngine.Query query, Snapshot snapshot, Budget.Allowance allowance) {
            this.index = state.index();
            this.query = query;
            this.snapshot = snapshot;
            this.allowance = allowance;
            this.budget = new Budget(allowance);
            this.searcher = new IndexSearcher(Objects.requireNonNull(state.reader()));
            searcher.setQueryCache(null);
            searcher.setSimilarity(index.layout.similarity());
        }

        @Override
        public Layout layout() {
            return index.layout;
        }

        @Override
        public IndexSearcher searcher() {
            return searcher;
        }

        @Override
        public Optional<Content> load(Bytes key) throws CommandException {
            Optional<Record> record = snapshot.key(index.database.stored(key));
            return record.isEmpty()
                    ? Optional.empty()
                    : StoredContent.load(snapshot, record.get(), definition().isJson(), settings.maxKeyBytes())
                            .map(StoredContent::content);
        }

        @Override
        public Optional<Predicate<Bytes>> readable() {
            return mayReadAll(index, query)
                    ? Optional.empty()
                    : Optional.of(key -> query.scope().permissions().canRead(index.database.stored(key)));
        }

        @Override
        public void countQuery(int dialect) {
            index.statistics.countQuery(dialect);
        }

        @Override
        public boolean isExpired() {
            return allowance.isCancelled() || System.nanoTime() > deadlineNanos;
        }

        @Override
        public void hold(long bytes) throws CommandException {
            if (!budget.retain(bytes)) {
                throw new CommandException(budget.failure().text());
            }
        }
    }
}
