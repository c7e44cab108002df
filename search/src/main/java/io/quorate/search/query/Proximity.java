package io.quorate.search.query;

import io.quorate.search.index.Layout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.util.ArrayUtil;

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
                PostingsEnum postings = segment.postings(word.term(), PostingsEnum.POSITIONS);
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
        List<int[]> positions = new ArrayList<>(operands.size());
        for (List<Reader> operand : operands) {
            int[] found = positions(operand, doc);
            if (found.length > 0) {
                positions.add(found);
            }
        }
        return positions.size() < 2 || (isInOrder ? isCloseInOrder(positions) : isClose(positions));
    }

    private int[] positions(List<Reader> readers, int doc) throws IOException {
        int[] positions = new int[0];
        int count = 0;
        for (Reader reader : readers) {
            limits.step();
            PostingsEnum postings = reader.postings;
            if ((postings.docID() < doc ? postings.advance(doc) : postings.docID()) == doc) {
                positions = ArrayUtil.grow(positions, count + postings.freq());
                for (int left = postings.freq(); left > 0; left--) {
                    positions[count] = postings.nextPosition();
                    count += reader.fields.get(positions[count] >>> Layout.POSITION_BITS) ? 1 : 0;
                }
            }
        }
        Arrays.sort(positions, 0, count);
        return Arrays.copyOf(positions, count);
    }

    private boolean isCloseInOrder(List<int[]> positions) throws IOException {
        int[] next = new int[positions.size()];
        for (int first : positions.getFirst()) {
            limits.step();
            int last = first;
            for (int operand = 1; operand < next.length; operand++) {
                int[] own = positions.get(operand);
                while (next[operand] < own.length && own[next[operand]] <= last) {
                    next[operand]++;
                }
                if (next[operand] == own.length) {
                    return false;
                }
                last = own[next[operand]];
            }
            if (last - first - (next.length - 1) <= slop) {
                return true;
            }
        }
        return false;
    }

    /** Slides a window over the positions, by advancing the operand that is furthest behind. */
    private boolean isClose(List<int[]> positions) throws IOException {
        int[] next = new int[positions.size()];
        int behind = 0;
        while (next[behind] < positions.get(behind).length) {
            limits.step();
            int first = Integer.MAX_VALUE;
            int last = 0;
            for (int operand = 0; operand < next.length; operand++) {
                int position = positions.get(operand)[next[operand]];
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
