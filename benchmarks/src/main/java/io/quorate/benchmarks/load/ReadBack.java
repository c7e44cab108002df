package io.quorate.benchmarks.load;

import io.quorate.benchmarks.wire.Content;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Reads a sample of the keys, and finds those whose value is older than one that was acknowledged. */
final class ReadBack implements Workload {
    /** The approximate number of keys to read back. */
    static final int SAMPLE = 20_000;

    private static final int DESCRIBED = 10;

    private final WriteTracker tracker;
    private final Deque<Integer> keys = new ArrayDeque<>();
    private final List<String> described = new ArrayList<>();
    private final int sampled;
    private int left;
    private int lost;

    ReadBack(WriteTracker tracker) {
        this.tracker = tracker;
        int step = Math.max(1, tracker.keys() / SAMPLE);
        for (int key = 0; key < tracker.keys(); key += step) {
            if (tracker.oldest(key) > 0) {
                keys.add(key);
            }
        }
        sampled = keys.size();
        left = sampled;
    }

    ReadBackResult result() {
        return new ReadBackResult(sampled, lost, described);
    }

    @Override
    public boolean next(int connection, Request request) {
        Integer key = keys.poll();
        if (key == null) {
            return false;
        }
        request.action = Action.GET;
        request.key = key;
        return true;
    }

    @Override
    public void done(Request request) {
        left--;
        long oldest = tracker.oldest(request.key);
        if (request.found < oldest) {
            lost++;
            if (described.size() < DESCRIBED) {
                described.add("key %d: expected write %x or later, found %s"
                        .formatted(
                                request.key,
                                oldest,
                                request.found == Content.NO_STAMP
                                        ? "nothing"
                                        : "write " + Long.toHexString(request.found)));
            }
        }
    }

    @Override
    public void failed(Request request, String error) {
        keys.add(request.key);
    }

    @Override
    public boolean isFinished() {
        return left == 0;
    }
}
