package io.quorate.benchmarks.stores;

import static io.quorate.benchmarks.stores.Reference.ASYNCHRONOUS;
import static io.quorate.benchmarks.stores.Reference.ETCD;
import static io.quorate.benchmarks.stores.Reference.HTTP;
import static io.quorate.benchmarks.stores.Reference.LEADER;
import static io.quorate.benchmarks.stores.Reference.REPLICATED;
import static io.quorate.benchmarks.stores.Reference.SERVE;
import static io.quorate.benchmarks.stores.Reference.SINGLE;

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
        return Load.parse(
                switch (this) {
                    case GET -> "get:64";
                    case SET_512 -> "put:512";
                    case SET_64X16 -> "put:64x16";
                    case GET_64X16 -> "get:64x16";
                    case SET_100KB -> "put:16";
                    default -> "put:64";
                });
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
