package io.quorate.client.routing;

import io.quorate.api.Bytes;
import io.quorate.client.timing.Deadline;
import java.util.List;
import java.util.OptionalInt;

/** Routes every key to the same configured workers. */
record FixedRouter(List<KnownWorker> workers) implements Router {
    FixedRouter {
        workers = List.copyOf(workers);
    }

    @Override
    public Candidates candidates(Bytes key, Deadline deadline) {
        return new Candidates.Known(workers);
    }

    @Override
    public OptionalInt partition(Bytes key, Deadline deadline) {
        return OptionalInt.empty();
    }

    @Override
    public void invalidate() {}
}
