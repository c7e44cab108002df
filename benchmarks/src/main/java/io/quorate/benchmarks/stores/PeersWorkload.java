package io.quorate.benchmarks.stores;

import static io.quorate.benchmarks.stores.Setup.ALWAYS;
import static io.quorate.benchmarks.stores.Setup.DURABLE;
import static io.quorate.benchmarks.stores.Setup.ETCD;
import static io.quorate.benchmarks.stores.Setup.HTTP;
import static io.quorate.benchmarks.stores.Setup.KVROCKS;
import static io.quorate.benchmarks.stores.Setup.MEMORY;
import static io.quorate.benchmarks.stores.Setup.RELAXED;
import static io.quorate.benchmarks.stores.Setup.WAITAOF;

import io.quorate.benchmarks.load.Action;
import io.quorate.benchmarks.load.Load;
import java.util.List;
import java.util.Locale;

/** The workloads of {@code bench peers}, in the order in which they run. The module's README describes each. */
public enum PeersWorkload {
    SET_1(1, RELAXED, DURABLE, MEMORY, ALWAYS),
    ZADD_64X16(1, DURABLE, MEMORY, ALWAYS),
    JSON_SET(1, DURABLE, KVROCKS),
    JSON_GET(1, DURABLE, KVROCKS),
    JSON_NUMINCRBY(1, DURABLE, KVROCKS),
    SET(3, DURABLE, HTTP, MEMORY, WAITAOF, ETCD),
    GET(3, DURABLE, HTTP, MEMORY, WAITAOF, ETCD),
    SET_64X16(3, DURABLE, MEMORY, ALWAYS),
    GET_64X16(3, DURABLE, MEMORY, ALWAYS),
    BULLMQ(3, DURABLE, MEMORY, ALWAYS),
    MGET(3, DURABLE),
    MSET(3, DURABLE),
    TRANSFER(3, DURABLE, ETCD),
    HOT_TRANSFER(3, DURABLE),
    LOCK(3, DURABLE),
    PUBLISH(3, DURABLE),
    BLPOP(3, DURABLE),
    /** Runs last, because its keys expire in the background. */
    LIMITER(3, DURABLE, WAITAOF);

    /** The least rate of a store, as a multiple of another's, on the workload's default number of nodes. */
    public record Goal(Setup store, Setup reference, double ratio) {}

    /** The default number of nodes. */
    public final int nodes;

    @SuppressWarnings("ImmutableEnumChecker") // The list is immutable.
    private final List<Setup> setups;

    PeersWorkload(int nodes, Setup... setups) {
        this.nodes = nodes;
        this.setups = List.of(setups);
    }

    /** Returns those of the chosen stores on which it can run, or its default stores if none was chosen. */
    List<Setup> setups(List<Setup> chosen) {
        boolean runsInValkey = this != LOCK && !isJson();
        return chosen.isEmpty()
                ? setups
                : chosen.stream()
                        .filter(setup ->
                                setups.contains(setup) || setup == RELAXED || (setup.servesAnyClient() && runsInValkey))
                        .toList();
    }

    boolean isJson() {
        return setups.contains(KVROCKS);
    }

    public List<Goal> goals() {
        return switch (this) {
            case SET_1 -> List.of(new Goal(RELAXED, MEMORY, 0.5));
            case ZADD_64X16 -> List.of(new Goal(DURABLE, MEMORY, 0.6), new Goal(DURABLE, ALWAYS, 0.6));
            case SET -> List.of(new Goal(DURABLE, WAITAOF, 2));
            case GET -> List.of(new Goal(DURABLE, WAITAOF, 0.7));
            case BULLMQ -> List.of(new Goal(DURABLE, ALWAYS, 0.9));
            default -> List.of();
        };
    }

    /** The connections of a workload that the load generator runs. */
    Load load() {
        return switch (this) {
            case GET -> Load.READS;
            case SET_1 -> new Load(Action.PUT, 1, 1);
            case SET_64X16, ZADD_64X16 -> Load.PIPELINED_WRITES;
            case GET_64X16 -> new Load(Action.GET, 64, 16);
            default -> Load.WRITES;
        };
    }

    /** The name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
