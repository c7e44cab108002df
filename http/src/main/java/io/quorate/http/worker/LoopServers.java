package io.quorate.http.worker;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.ProcessId;
import io.quorate.core.port.WorkerService;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The loops that accept connections on a worker's HTTP port. A request arrives at any of them, so the routes that describe
 * the whole worker ask them all. Thread-safe.
 */
public final class LoopServers {
    /** A loop that stops meanwhile never replies. This outlasts the slowest query, which is a pull. */
    private static final long TIMEOUT_SECONDS = 30;

    /** One loop. Use its members only on its context. */
    record Loop(Context context, WorkerService service) {}

    /** The results of the checks of one loop, by name. */
    record Checks(String worker, SequencedMap<String, Boolean> results) {}

    private final int loops;
    private final List<Loop> serving = new CopyOnWriteArrayList<>();

    /** @param loops how many the process has, once all have started */
    public LoopServers(int loops) {
        this.loops = loops;
    }

    public int loops() {
        return loops;
    }

    void add(Loop loop) {
        serving.add(loop);
    }

    void remove(Loop loop) {
        serving.remove(loop);
    }

    /** Runs the query on the thread of each loop, and completes on that of the asking one. Its own reply is the first. */
    <T> Future<List<T>> ask(Loop self, BiConsumer<Loop, Consumer<T>> query) {
        List<Future<T>> replies = new ArrayList<>();
        Promise<T> own = Promise.promise();
        query.accept(self, own::complete);
        replies.add(own.future());
        for (Loop other : serving) {
            if (!other.equals(self)) {
                Promise<T> reply = ((ContextInternal) self.context()).promise();
                other.context().runOnContext(_ -> query.accept(other, reply::complete));
                replies.add(reply.future().timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS));
            }
        }
        return Future.all(replies).map(all -> all.<T>list());
    }

    /**
     * Returns the checks of the whole worker. A loop without replicas may be missing, so that adding one fails no probe.
     */
    SequencedMap<String, Boolean> combine(List<Checks> all, ClusterMap map) {
        ProcessId process = LoopId.processOf(all.getFirst().worker());
        SequencedMap<String, Boolean> checks = new LinkedHashMap<>();
        all.forEach(loop -> loop.results().forEach((name, passes) -> checks.merge(name, passes, Boolean::logicalAnd)));
        if (loops > 1) {
            List<LoopId> started =
                    all.stream().map(loop -> LoopId.of(loop.worker())).toList();
            checks.put(
                    "all loops have started",
                    all.size() == loops
                            || map.routes().values().stream()
                                    .flatMap(route -> route.configuration().members().stream())
                                    .map(member -> LoopId.of(member.worker()))
                                    .filter(loop -> loop.process().equals(process) && loop.number() <= loops)
                                    .allMatch(started::contains));
        }
        return checks;
    }
}
