package io.quorate.search.query;

import io.quorate.core.redis.CommandException;
import java.io.IOException;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.BulkScorer;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.DocIdStream;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.LeafCollector;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.Scorable;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Weight;
import org.jspecify.annotations.Nullable;

/** Visits the live documents that a Lucene query matches, in the order of their numbers, and counts them. */
final class Scan implements LeafCollector {

    interface Visitor {
        /**
         * @param doc its number in the whole index
         * @return whether to visit further documents
         */
        boolean visit(int doc, double score) throws IOException, CommandException;
    }

    /** The documents between two checks of the deadline, whether they match or not. */
    private static final int WINDOW = 1 << 16;

    private final Limits limits;
    private final boolean needsScores;
    private final boolean needsTotal;
    private final Visitor visitor;
    private @Nullable Scorable scorer;
    private boolean isVisiting = true;
    private int base;
    private long total;

    /** @param needsTotal whether to count the documents that the visitor no longer wants */
    Scan(Limits limits, boolean needsScores, boolean needsTotal, Visitor visitor) {
        this.limits = limits;
        this.needsScores = needsScores;
        this.needsTotal = needsTotal;
        this.visitor = visitor;
    }

    /** Returns the number of matches. */
    long run(IndexSearcher searcher, Query query) throws IOException {
        Query rewritten = searcher.rewrite(needsScores ? query : new ConstantScoreQuery(query));
        Weight weight =
                searcher.createWeight(rewritten, needsScores ? ScoreMode.COMPLETE : ScoreMode.COMPLETE_NO_SCORES, 1);
        limits.checkDeadline();
        for (LeafReaderContext segment : searcher.getIndexReader().leaves()) {
            if (isVisiting || needsTotal) {
                run(weight, segment);
            }
        }
        return total;
    }

    private void run(Weight weight, LeafReaderContext segment) throws IOException {
        base = segment.docBase;
        long before = total;
        int maxDoc = segment.reader().maxDoc();
        int known = isVisiting ? -1 : weight.count(segment);
        BulkScorer matches = known < 0 ? weight.bulkScorer(segment) : null;
        for (int next = 0; matches != null && next < maxDoc && known < 0 && (isVisiting || needsTotal); ) {
            limits.checkDeadline();
            boolean wasVisiting = isVisiting;
            next = matches.score(
                    this, segment.reader().getLiveDocs(), next, (int) Math.min((long) next + WINDOW, maxDoc));
            // Lucene can often count a large segment without reading its matches.
            known = wasVisiting && !isVisiting && needsTotal && next < maxDoc && total - before > WINDOW / 64
                    ? weight.count(segment)
                    : -1;
        }
        total = known < 0 ? total : before + known;
    }

    @Override
    public void setScorer(Scorable scorer) {
        this.scorer = scorer;
    }

    @Override
    public void collect(int doc) throws IOException {
        total++;
        if (isVisiting) {
            limits.step();
            try {
                isVisiting = visitor.visit(base + doc, needsScores && scorer != null ? scorer.score() : 0);
            } catch (CommandException failure) {
                throw new Limits.Aborted(failure);
            }
        }
    }

    @Override
    public void collect(DocIdStream docs) throws IOException {
        if (isVisiting) {
            docs.forEach(this::collect);
        } else {
            total += docs.count();
        }
    }
}
