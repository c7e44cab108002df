package io.quorate.core.scan;

import io.quorate.api.ScanOutcome;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.KeyCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Collects the maintained key counts of several partitions. Not thread-safe. */
public final class CountRequests {
    private static final int MAX_IN_FLIGHT = 64;

    private final List<KeyCounts> counts = new ArrayList<>();
    private boolean isKnown = true;
    private Optional<ScanOutcome.NotServed> failure = Optional.empty();

    private CountRequests() {}

    public static void send(
            List<ClientRequest.Count> requests,
            BiConsumer<ClientRequest, Consumer<ClientReply>> send,
            Consumer<CountRequests> onEnd) {
        var replies = new CountRequests();
        FanOut.run(
                requests.stream().takeWhile(_ -> replies.isKnown),
                MAX_IN_FLIGHT,
                (request, done) -> send.accept(request, reply -> {
                    replies.add(reply);
                    done.run();
                }),
                () -> onEnd.accept(replies));
    }

    private void add(ClientReply reply) {
        if (reply instanceof ClientReply.Counted counted && counted.counts().isPresent()) {
            counts.addAll(counted.counts().get());
        } else {
            isKnown = false;
        }
        if (reply instanceof ClientReply.Scanned(ScanOutcome.NotServed notServed)) {
            failure = Optional.of(notServed);
        }
    }

    /** Returns the counts of all partitions; empty after a failure, or if only a scan can tell. */
    public Optional<List<KeyCounts>> counts() {
        return isKnown ? Optional.of(counts) : Optional.empty();
    }

    public Optional<ScanOutcome.NotServed> failure() {
        return failure;
    }
}
