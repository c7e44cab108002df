package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Problem;
import io.quorate.client.AtomicResult;
import io.quorate.client.Refusal;
import io.quorate.client.timing.Deadline;
import java.util.List;
import java.util.OptionalInt;

/** An atomic batch whose result has one revision for all keys, and which therefore must not span partitions. */
record SinglePartitionBatch(RetryableWrite<AtomicResult> write, List<Command> commands)
        implements ClientCall<AtomicResult> {
    @Override
    public AtomicResult run(Context context, Bytes key, Deadline deadline) {
        try {
            OptionalInt first = context.router().partition(key, deadline);
            for (int i = 1; first.isPresent() && i < commands.size(); i++) {
                if (!first.equals(context.router().partition(commands.get(i).key(), deadline))) {
                    return rejected(Refusal.of(
                            Problem.BAD_REQUEST,
                            "Items 0 and " + i + " are in different partitions. Nothing was written."
                                    + " Give the keys the same hash tag, or use commit instead of atomicBatch."));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return rejected(Refusal.unreached(CallRunner.INTERRUPTED));
        }
        return write.run(context, key, deadline);
    }

    @Override
    public AtomicResult rejected(Refusal why) {
        return write.rejected(why);
    }
}
