package io.quorate.benchmarks.load;

import java.util.ArrayDeque;
import java.util.Deque;

/** Writes every key once, retrying rejected writes. */
final class FillWorkload implements Workload {
    /** The fill is aborted after this many consecutive rejections. */
    private static final int MAX_REFUSALS = 10_000;

    private final WriteTracker ledger;
    private final Deque<Integer> again = new ArrayDeque<>();
    private int next;
    private int left;
    private int refusals;

    FillWorkload(WriteTracker ledger) {
        this.ledger = ledger;
        this.left = ledger.keys();
    }

    @Override
    public boolean next(int connection, Request request) {
        Integer refused = again.poll();
        if (refused == null && next == ledger.keys()) {
            return false;
        }
        request.action = Action.PUT;
        request.key = refused == null ? next++ : refused;
        ledger.started(request);
        return true;
    }

    @Override
    public boolean done(Request request) {
        ledger.acknowledged(request);
        left--;
        refusals = 0;
        return false;
    }

    @Override
    public void failed(Request request, String why) {
        again.add(request.key);
        if (++refusals > MAX_REFUSALS) {
            throw new LostServerException("The server keeps rejecting writes: " + why);
        }
    }

    @Override
    public boolean isFinished() {
        return left == 0;
    }
}
