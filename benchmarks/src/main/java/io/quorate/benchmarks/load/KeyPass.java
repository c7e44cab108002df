package io.quorate.benchmarks.load;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.PrimitiveIterator;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Writes or reads each of some keys once, and retries rejected requests. */
final class KeyPass implements Workload {
    /** The pass is aborted after this many consecutive rejections. */
    private static final int MAX_REJECTIONS = 10_000;

    private final Action action;
    private final PrimitiveIterator.OfInt keys;
    private final Consumer<Request> onStart;
    private final Consumer<Request> onDone;
    private final Deque<Integer> retries = new ArrayDeque<>();
    private int rejections;

    KeyPass(Action action, IntStream keys, Consumer<Request> onStart, Consumer<Request> onDone) {
        this.action = action;
        this.keys = keys.iterator();
        this.onStart = onStart;
        this.onDone = onDone;
    }

    @Override
    public boolean next(Request request) {
        Integer retry = retries.poll();
        if (retry == null && !keys.hasNext()) {
            return false;
        }
        request.action = action;
        request.key = retry == null ? keys.nextInt() : retry;
        onStart.accept(request);
        return true;
    }

    @Override
    public void done(Request request) {
        onDone.accept(request);
        rejections = 0;
    }

    @Override
    public void failed(Request request, String error) {
        retries.add(request.key);
        if (++rejections > MAX_REJECTIONS) {
            throw new LostServerException("The server keeps rejecting requests: " + error);
        }
    }

    @Override
    public boolean isFinished() {
        return retries.isEmpty() && !keys.hasNext();
    }
}
