package io.quorate.search.query;

import io.quorate.search.index.Layout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.util.ArrayUtil;
import org.apache.lucene.util.BytesRef;

/** Checks that the operands of an intersection occur close to each other, as in a phrase. */
final class Proximity implements SegmentQuery.Check {

    private record Reader(PostingsEnum postings, BitSet fields) {}

    private final List<List<Reader>> operands = new ArrayList<>();
    private final int slop;
    private final boolean isInOrder;
    private final Limits limits;

    /**
     * @param words for each operand, the words of which any stands for it
     * @param slop the number of other words that may stand between the first and the last
     */
    Proximity(LeafReader segment, List<List<TextQueries.Occurrence>> words, int slop, boolean isInOrder, Limits limits)
            throws IOException {
        this.slop = slop;
        this.isInOrder = isInOrder;
        this.limits = limits;
        for (List<TextQueries.Occurrence> alternatives : words) {
            List<Reader> readers = new ArrayList<>();
            for (TextQueries.Occurrence word : alternatives) {
                limits.step();
                PostingsEnum postings = segment.postings(
                        word.term(),
                        word.term().field().equals(Layout.JOINED) ? PostingsEnum.PAYLOADS : PostingsEnum.POSITIONS);
                if (postings != null) {
                    readers.add(new Reader(postings, word.fields()));
                }
            }
            operands.add(readers);
        }
    }

    /** An operand without a position does not count: it has matched in another way, such as by a tag. */
    @Override
    public boolean passes(int doc) throws IOException {
        List<long[]> positions = new ArrayList<>(operands.size());
        for (List<Reader> operand : operands) {
            long[] found = positions(operand, doc);
            if (found.length > 0) {
                positions.add(found);
            }
        }
        return positions.size() < 2 || (isInOrder ? isCloseInOrder(positions) : isClose(positions));
    }

    /** Returns the occurrences in order. Each has its first position in the upper half, and its number of positions below. */
    private long[] positions(List<Reader> readers, int doc) throws IOException {
        long[] positions = new long[0];
        int count = 0;
        for (Reader reader : readers) {
            limits.step();
            PostingsEnum postings = reader.postings;
            if ((postings.docID() < doc ? postings.advance(doc) : postings.docID()) == doc) {
                positions = ArrayUtil.grow(positions, count + postings.freq());
                for (int left = postings.freq(); left > 0; left--) {
                    int position = postings.nextPosition();
                    BytesRef span = postings.getPayload();
                    positions[count] = (long) position << Integer.SIZE
                            | (span == null ? 1 : ByteBuffer.wrap(span.bytes).getInt(span.offset));
                    count += reader.fields.get(position >>> Layout.POSITION_BITS) ? 1 : 0;
                }
            }
        }
        Arrays.sort(positions, 0, count);
        return Arrays.copyOf(positions, count);
    }

    private static int start(long occurrence) {
        return (int) (occurrence >>> Integer.SIZE);
    }

    private static int end(long occurrence) {
        return start(occurrence) + (int) occurrence;
    }

    private boolean isCloseInOrder(List<long[]> positions) throws IOException {
        int[] next = new int[positions.size()];
        for (long first : positions.getFirst()) {
            limits.step();
            int end = end(first);
            int skipped = 0;
            for (int operand = 1; operand < next.length; operand++) {
                long[] own = positions.get(operand);
                while (next[operand] < own.length && start(own[next[operand]]) < end) {
                    next[operand]++;
                }
                if (next[operand] == own.length) {
                    return false;
                }
                skipped += start(own[next[operand]]) - end;
                end = end(own[next[operand]]);
            }
            if (skipped <= slop) {
                return true;
            }
        }
        return false;
    }

    /** Slides a window over the positions, by advancing the operand that is furthest behind. */
    private boolean isClose(List<long[]> positions) throws IOException {
        int[] next = new int[positions.size()];
        int behind = 0;
        while (next[behind] < positions.get(behind).length) {
            limits.step();
            int first = Integer.MAX_VALUE;
            int last = 0;
            for (int operand = 0; operand < next.length; operand++) {
                int position = start(positions.get(operand)[next[operand]]);
                behind = position < first ? operand : behind;
                first = Math.min(first, position);
                last = Math.max(last, position);
            }
            if (last - first - (next.length - 1) <= slop) {
                return true;
            }
            next[behind]++;
        }
        return false;
    }
}
