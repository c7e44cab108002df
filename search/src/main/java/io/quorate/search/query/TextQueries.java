package io.quorate.search.query;

import io.quorate.redis.search.FieldType;
import io.quorate.search.index.Layout;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/** Makes the Lucene queries for words, in the postings that {@link Layout} describes. */
final class TextQueries {

    /** A word or a stem, in the {@code TEXT} fields with these numbers. */
    record Occurrence(Term term, BitSet fields) {}

    /** More words than this are read one after the other, so that they do not need memory at the same time. */
    private static final int MAX_OPEN_WORDS = 16;

    private final IndexReader reader;
    private final Scoring scoring;
    private final Limits limits;
    private final double[] weights;
    private final boolean hasWeights;

    TextQueries(IndexReader reader, Layout layout, Scoring scoring, Limits limits) {
        this.reader = reader;
        this.scoring = scoring;
        this.limits = limits;
        weights = new double[layout.textColumns().size()];
        Arrays.setAll(
                weights,
                number -> ((FieldType.Text) layout.textColumns().get(number).type()).weight());
        hasWeights = Arrays.stream(weights).anyMatch(weight -> weight != 1);
    }

    /** Returns the queries of which at least one matches if any of the words occurs. */
    List<Query> anyOf(List<Occurrence> words) throws IOException {
        List<WordOpener> openers = words.stream().map(WordOpener::new).toList();
        if (words.size() <= MAX_OPEN_WORDS) {
            limits.hold((long) Limits.POSTINGS_BYTES * words.size());
            return openers.stream()
                    .<Query>map(opener -> new SegmentQuery(limits, opener))
                    .toList();
        }
        int largest = reader.leaves().stream()
                .mapToInt(segment -> segment.reader().maxDoc())
                .max()
                .orElse(0);
        limits.hold((Float.BYTES + 1L) * largest);
        return List.of(new SegmentQuery(limits, (segment, needsScores) -> readAll(openers, segment, needsScores)));
    }

    private SegmentQuery.Hits readAll(List<WordOpener> words, LeafReaderContext segment, boolean needsScores)
            throws IOException {
        FixedBitSet docs = new FixedBitSet(segment.reader().maxDoc());
        float[] scores = new float[needsScores ? docs.length() : 0];
        for (WordOpener word : words) {
            limits.step();
            SegmentQuery.Hits hits = word.open(segment, needsScores);
            while (hits != null && hits.candidates().nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
                limits.step();
                int doc = hits.candidates().docID();
                SegmentQuery.Check check = hits.check();
                if (check == null || check.passes(doc)) {
                    docs.set(doc);
                    if (needsScores) {
                        float score = (float) hits.score().of(doc);
                        scores[doc] = scoring == Scoring.DISMAX ? Math.max(scores[doc], score) : scores[doc] + score;
                    }
                }
            }
        }
        return new SegmentQuery.Hits(
                new BitSetIterator(docs, docs.cardinality()), null, doc -> needsScores ? scores[doc] : 0);
    }

    private final class WordOpener implements SegmentQuery.Opener {
        private final Occurrence word;
        private double rarity = Double.NaN;
        private double averageLength;

        WordOpener(Occurrence word) {
            this.word = word;
        }

        @Override
        public SegmentQuery.@Nullable Hits open(LeafReaderContext segment, boolean needsScores) throws IOException {
            boolean needsPositions = word.fields.cardinality() < weights.length || (needsScores && hasWeights);
            PostingsEnum postings = segment.reader()
                    .postings(
                            word.term,
                            needsPositions
                                    ? PostingsEnum.POSITIONS
                                    : needsScores ? PostingsEnum.FREQS : PostingsEnum.NONE);
            if (postings == null) {
                return null;
            }
            if (needsScores && Double.isNaN(rarity)) {
                // Lucene's statistics include deleted documents until a merge removes them.
                rarity = scoring.rarity(reader.docFreq(word.term), reader.maxDoc());
                averageLength = (double) Math.max(1, reader.getSumTotalTermFreq(Layout.WORDS)) / reader.maxDoc();
            }
            NumericDocValues norms = needsScores ? segment.reader().getNormValues(Layout.WORDS) : null;
            double[] frequency = new double[1];
            SegmentQuery.Check check = _ -> {
                frequency[0] = weightedFrequency(postings);
                return frequency[0] >= 0;
            };
            return new SegmentQuery.Hits(
                    postings,
                    needsPositions ? check : null,
                    doc -> norms == null || !norms.advanceExact(doc) || norms.longValue() == 0
                            ? 0
                            : rarity
                                    * scoring.relevance(
                                            needsPositions ? frequency[0] : postings.freq(),
                                            norms.longValue(),
                                            averageLength));
        }

        /** Returns -1 if the word is in none of the fields. */
        private double weightedFrequency(PostingsEnum postings) throws IOException {
            double sum = -1;
            for (int left = postings.freq(); left > 0; left--) {
                int field = postings.nextPosition() >>> Layout.POSITION_BITS;
                sum = word.fields.get(field) ? Math.max(0, sum) + weights[field] : sum;
            }
            return sum;
        }
    }
}
