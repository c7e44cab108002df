package io.quorate.benchmarks.load;

import java.util.ArrayDeque;
import java.util.Deque;

/** Writes every key once, retrying rejected writes. */
final class FillWorkload implements Workload {
    /** The fill is aborted after this many consecutive rejections. */
    private static final int MAX_REJECTIONS = 10_000;

    private final WriteTracker tracker;
    private final Deque<Integer> retries = new ArrayDeque<>();
    private int next;
    private int left;
    private int rejections;

    FillWorkload(WriteTracker tracker) {
        this.tracker = tracker;
        this.left = tracker.keys();
    }

    @Override
    public boolean next(int connection, Request request) {
        Integer retry = retries.poll();
        if (retry == null && next == tracker.keys()) {
            return false;
        }
        request.action = Action.PUT;
        request.key = retry == null ? next++ : retry;
        tracker.started(request);
        return true;
    }

    @Override
    public void done(Request request) {
        tracker.acknowledged(request);
        left--;
        rejections = 0;
    }

    @Override
    public void failed(Request request, String error) {
        retries.add(request.key);
        if (++rejections > MAX_REJECTIONS) {
            throw new LostServerException("The server keeps rejecting writes: " + error);
        }
    }

    @Override
    public boolean isFinished() {
        return left == 0;
    }
}
