package io.quorate.client.call;

import io.quorate.api.Problem;
import io.quorate.client.AtomicResult;
import io.quorate.client.Refusal;
import io.quorate.client.protocol.Target;
import io.quorate.client.routing.Router;
import io.quorate.client.timing.Deadline;
import java.util.List;

/** An atomic batch whose result has one revision for all keys, and which therefore must not span partitions. */
record SinglePartitionBatch(RetryableWrite<AtomicResult> write, List<Target> keys) implements ClientCall<AtomicResult> {
    @Override
    public AtomicResult run(CallRunner runner, Target key, Deadline deadline) throws InterruptedException {
        Router.Routes routes = runner.router.routes(deadline);
        for (int i = 1; i < keys.size(); i++) {
            if (!routes.partition(key).equals(routes.partition(keys.get(i)))) {
                return rejected(Refusal.of(
                        Problem.BAD_REQUEST,
                        "Items 0 and " + i + " are in different partitions. Nothing was written."
                                + " Give the keys the same hash tag, or use commit instead of atomicBatch."));
            }
        }
        return write.run(runner, key, deadline);
    }

    @Override
    public AtomicResult rejected(Refusal why) {
        return write.rejected(why);
    }
}
