package io.quorate.search.index;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.LogDocMergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an index with vector graphs in few segments, because a search costs about as much in each graph, and compares every
 * vector of a flushed segment. Lucene inserts into the largest graph of a merge, so frequent merges cost little more than
 * copies. Only one large merge runs at a time, so that indexing never waits for graphs. Documents keep their order.
 */
final class GraphMergePolicy extends LogDocMergePolicy {

    /** Fewer vectors than this are compared about as fast as a graph is searched. */
    private static final int SMALL_DOCUMENTS = 1_000;

    private static final int MAX_SMALL_SEGMENTS = 10;

    /** A segment absorbs all later ones when it is no more than this many times as large. */
    private static final int RATIO = 8;

    /** A larger segment absorbs no others. */
    private static final long MAX_SEGMENT_BYTES = 2L << 30;

    /** The heap memory of a node of a graph while it is built, and of each of its connections. */
    private static final int NODE_BYTES = 160;

    private static final int CONNECTION_BYTES = 16;

    private final long maxDocuments;

    GraphMergePolicy(int connections, long graphBytes) {
        maxDocuments = graphBytes / (NODE_BYTES + (long) CONNECTION_BYTES * connections);
    }

    @Override
    public @Nullable MergeSpecification findMerges(MergeTrigger trigger, SegmentInfos infos, MergeContext context)
            throws IOException {
        List<SegmentCommitInfo> segments = infos.asList();
        List<SegmentCommitInfo> chosen = context.getMergingSegments().isEmpty() ? large(segments, context) : List.of();
        if (chosen.isEmpty()) {
            chosen = small(segments, context);
        }
        if (chosen.isEmpty()) {
            return null;
        }
        MergeSpecification merges = new MergeSpecification();
        merges.add(new OneMerge(chosen));
        return merges;
    }

    /** A search does not wait for a graph. */
    @Override
    public @Nullable MergeSpecification findFullFlushMerges(
            MergeTrigger trigger, SegmentInfos infos, MergeContext context) {
        return null;
    }

    private List<SegmentCommitInfo> large(List<SegmentCommitInfo> segments, MergeContext context) throws IOException {
        int first = segments.size();
        long later = 0;
        for (int index = segments.size() - 1;
                index >= 0 && segments.get(index).sizeInBytes() <= MAX_SEGMENT_BYTES;
                index--) {
            long live = (long) segments.get(index).info.maxDoc() - context.numDeletesToMerge(segments.get(index));
            if (live + later > maxDocuments) {
                break;
            }
            first = later >= SMALL_DOCUMENTS && live <= RATIO * later ? index : first;
            later += live;
        }
        if (first < segments.size()) {
            return segments.subList(first, segments.size());
        }
        for (SegmentCommitInfo segment : segments) {
            boolean lacksGraph = IndexWriter.SOURCE_FLUSH.equals(
                    segment.info.getDiagnostics().get(IndexWriter.SOURCE));
            int documents = segment.info.maxDoc();
            if (documents >= SMALL_DOCUMENTS && (lacksGraph || context.numDeletesToMerge(segment) > documents / 2)) {
                return List.of(segment);
            }
        }
        return List.of();
    }

    /** Returns the first long run of small segments. */
    private static List<SegmentCommitInfo> small(List<SegmentCommitInfo> segments, MergeContext context) {
        List<SegmentCommitInfo> run = new ArrayList<>();
        for (SegmentCommitInfo segment : segments) {
            if (segment.info.maxDoc() < SMALL_DOCUMENTS
                    && !context.getMergingSegments().contains(segment)) {
                run.add(segment);
            } else if (run.size() < MAX_SMALL_SEGMENTS) {
                run.clear();
            } else {
                break;
            }
        }
        return run.size() < MAX_SMALL_SEGMENTS ? List.of() : run;
    }
}
