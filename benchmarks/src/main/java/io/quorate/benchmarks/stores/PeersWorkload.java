package io.quorate.benchmarks.stores;

import static io.quorate.benchmarks.stores.Reference.ASYNCHRONOUS;
import static io.quorate.benchmarks.stores.Reference.ETCD;
import static io.quorate.benchmarks.stores.Reference.HTTP;
import static io.quorate.benchmarks.stores.Reference.LEADER;
import static io.quorate.benchmarks.stores.Reference.REPLICATED;
import static io.quorate.benchmarks.stores.Reference.SERVE;
import static io.quorate.benchmarks.stores.Reference.SINGLE;

import io.quorate.benchmarks.load.Action;
import io.quorate.benchmarks.load.Load;
import java.util.List;
import java.util.Locale;

/** The workloads of {@code bench peers}, in the order in which they run. The module's README describes each. */
public enum PeersWorkload {
    SET,
    GET,
    SET_512,
    SET_64X16,
    GET_64X16,
    BULLMQ,
    MGET,
    MSET,
    TRANSFER,
    HOT_TRANSFER,
    LOCK,
    PUBLISH,
    BLPOP,
    SET_100KB,
    /** Runs last, because its keys expire in the background. */
    LIMITER;

    /** The connections of a workload that the load generator runs. */
    Load load() {
        return switch (this) {
            case GET -> Load.READS;
            case SET_512 -> new Load(Action.PUT, 512, 1);
            case SET_64X16 -> Load.PIPELINED_WRITES;
            case GET_64X16 -> new Load(Action.GET, 64, 16);
            case SET_100KB -> new Load(Action.PUT, 16, 1);
            default -> Load.WRITES;
        };
    }

    List<Reference> references() {
        return switch (this) {
            case SET, GET -> List.of(LEADER, HTTP, REPLICATED, ETCD);
            case SET_512 -> List.of(LEADER, REPLICATED);
            case SET_64X16, GET_64X16, SET_100KB -> List.of(ASYNCHRONOUS);
            case BULLMQ -> List.of(SERVE, ASYNCHRONOUS);
            case TRANSFER -> List.of(SINGLE, ETCD);
            case LIMITER -> List.of(REPLICATED);
            case MGET, MSET, HOT_TRANSFER, LOCK, PUBLISH, BLPOP -> List.of();
        };
    }

    /** The name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
