package io.quorate.core.message;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.access.Permissions;
import java.util.stream.Collectors;

/** What a client asks of a partition's leader. */
public sealed interface ClientRequest {
    /** The partition that the request concerns. */
    int partition(Partitioning partitioning);

    /** Whether somebody with these rights may ask for it. */
    boolean isAllowedBy(Permissions permissions);

    /** What it asks for in words, with keys and without values. */
    String describe();

    /** The answer to a request that is refused and is in no log. */
    ClientReply rejected(Problem problem, String detail);

    /** Whether all of its keys are in {@link #partition}. */
    default boolean isSinglePartition(Partitioning partitioning) {
        return true;
    }

    /** Whether it may be handed to another leader even if the first one may have taken it. */
    default boolean isRetryable() {
        return true;
    }

    private static String text(Bytes key) {
        return key.asUtf8().orElseGet(key::toString);
    }

    /** A write; answered by {@link ClientReply.Written}. */
    record Write(WriteRequest request) implements ClientRequest {
        @Override
        public int partition(Partitioning partitioning) {
            return partitioning.of(request.key());
        }

        @Override
        public boolean isAllowedBy(Permissions permissions) {
            return permissions.canWrite(request);
        }

        @Override
        public String describe() {
            return request.commands().stream()
                    .map(command -> text(command.key()))
                    .collect(Collectors.joining(", ", "write ", ""));
        }

        @Override
        public ClientReply rejected(Problem problem, String detail) {
            return new ClientReply.Written(new Outcome.NotApplied(problem, detail));
        }

        @Override
        public boolean isSinglePartition(Partitioning partitioning) {
            return !request.isAtomic()
                    || request.commands().stream()
                                    .mapToInt(each -> partitioning.of(each.key()))
                                    .distinct()
                                    .count()
                            == 1;
        }

        @Override
        public boolean isRetryable() {
            return request.isRepeatable();
        }
    }

    /** A read of a key. A leader answers it as a linearizable read even if the client asked for less. */
    record Read(ReadRequest request) implements ClientRequest {
        @Override
        public int partition(Partitioning partitioning) {
            return partitioning.of(request.key());
        }

        @Override
        public boolean isAllowedBy(Permissions permissions) {
            return permissions.canRead(request.key());
        }

        @Override
        public String describe() {
            return "read " + text(request.key());
        }

        @Override
        public ClientReply rejected(Problem problem, String detail) {
            return new ClientReply.Read(new ReadOutcome.NotServed(problem, detail));
        }
    }

    /** A linearizable scan of some of a partition's keys. */
    record Scan(ScanRequest request) implements ClientRequest {
        @Override
        public int partition(Partitioning partitioning) {
            return request.partition();
        }

        @Override
        public boolean isAllowedBy(Permissions permissions) {
            return permissions.canRead(request.prefix());
        }

        @Override
        public String describe() {
            return "list " + text(request.prefix());
        }

        @Override
        public ClientReply rejected(Problem problem, String detail) {
            return new ClientReply.Scanned(new ScanOutcome.NotServed(problem, detail));
        }
    }

    /** A wait for changes of some of a partition's keys. */
    record Watch(WatchRequest request) implements ClientRequest {
        @Override
        public int partition(Partitioning partitioning) {
            return request.partition();
        }

        @Override
        public boolean isAllowedBy(Permissions permissions) {
            return permissions.canRead(request.prefix());
        }

        @Override
        public String describe() {
            return "watch " + text(request.prefix());
        }

        @Override
        public ClientReply rejected(Problem problem, String detail) {
            return new ClientReply.Watched(new WatchOutcome.NotServed(problem, detail));
        }
    }
}
