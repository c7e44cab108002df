package io.quorate.cli.command.key;

import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.LifetimeText;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.api.WriteRequest;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.client.Terms;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** The flags that every write has. */
final class WriteFlags {
    @Option(
            names = "--idempotency-key",
            paramLabel = "TEXT",
            description = "Names the write: sending it again with the same text returns the first outcome and changes"
                    + " nothing. Default: a new name, so that the write can be sent to another worker if one is lost.")
    private @Nullable String idempotencyKey;

    @Option(
            names = {"-w", "--acks"},
            paramLabel = "N|all",
            description = "How many replicas must have the write on disk before the command ends; this can only be more"
                    + " than the cluster's WRITE_QUORUM. Default: WRITE_QUORUM.")
    private @Nullable String acks;

    @Option(
            names = "--explain",
            description = "Shows how the write went: which worker led, and what each replica did when.")
    private boolean explain;

    @ArgGroup
    private @Nullable ConditionFlags conditionFlags;

    /** The condition of the write; at most one of these flags is given. */
    static final class ConditionFlags {
        @Option(
                names = "--if-match",
                paramLabel = "REVISION",
                description = "Only if the key has this revision, as 'put' and 'get -o json' print it.")
        private @Nullable String revision;

        @Option(names = "--if-exists", description = "Only if the key exists.")
        private boolean exists;

        @Option(names = "--if-absent", description = "Only if the key does not exist.")
        private boolean absent;

        /** What is no revision is one that no key has. */
        private Condition condition() {
            if (revision != null) {
                return new Condition.AnyOf(
                        Revision.parse(revision.replace("\"", "")).stream().toList());
            }
            if (exists) {
                return new Condition.Exists();
            }
            return absent ? new Condition.Absent() : Condition.ALWAYS;
        }
    }

    Terms terms() throws RequestFailedException {
        return new Terms(
                conditionFlags == null ? Condition.ALWAYS : conditionFlags.condition(),
                new io.quorate.client.WriteOptions(Optional.ofNullable(idempotencyKey), acks(), explain));
    }

    private int acks() throws RequestFailedException {
        if (acks == null) {
            return WriteRequest.AS_THE_CLUSTER;
        }
        if (acks.equals("all")) {
            return WriteRequest.ALL;
        }
        if (!acks.matches("[1-9]\\d?")) {
            throw RequestFailedException.notApplied(
                    Problem.BAD_REQUEST, "--acks is a number of replicas from 1 to 99, or all; not '" + acks + "'.");
        }
        return Integer.parseInt(acks);
    }

    /** Reads a lifetime such as {@code 30s}. */
    static Lifetime parseTtl(String text) throws RequestFailedException {
        Optional<Lifetime> lifetime = LifetimeText.parse(text);
        if (lifetime.isEmpty()) {
            throw RequestFailedException.notApplied(
                    Problem.BAD_REQUEST,
                    "A time to live is a whole number with ms, s, m, h or d, from 1ms to 36525d, or none; not '" + text
                            + "'. A bare number is in seconds.");
        }
        return lifetime.get();
    }
}
