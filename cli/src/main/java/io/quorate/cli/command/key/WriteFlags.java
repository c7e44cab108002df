package io.quorate.cli.command.key;

import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.LifetimeText;
import io.quorate.api.Revision;
import io.quorate.api.WriteRequest;
import io.quorate.client.WriteOptions;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** The options that all write commands share. */
final class WriteFlags {
    @Option(
            names = "--idempotency-key",
            paramLabel = "TEXT",
            description = "Makes the write idempotent: repeating it with the same key returns the original outcome and"
                    + " changes nothing. Default: a random key, so that the write can be retried safely on another"
                    + " worker.")
    private @Nullable String idempotencyKey;

    @Option(
            names = {"-w", "--acks"},
            paramLabel = "N|all",
            description = "The number of replicas that must have the write on disk before the command returns; it can"
                    + " only raise the cluster's WRITE_QUORUM. Default: WRITE_QUORUM.")
    private @Nullable String acks;

    @Option(
            names = "--explain",
            description = "Shows a timeline of the write: the leader, and the latency of each step on each replica.")
    private boolean explain;

    @ArgGroup
    private @Nullable ConditionFlags conditionFlags;

    /** The mutually exclusive conditions of a write. */
    static final class ConditionFlags {
        @Option(
                names = "--if-match",
                paramLabel = "REVISION",
                description = "Writes only if the key has this revision, as printed by 'put' and 'get -o json'.")
        private @Nullable String revision;

        @Option(names = "--if-exists", description = "Writes only if the key exists.")
        private boolean exists;

        @Option(names = "--if-absent", description = "Writes only if the key does not exist.")
        private boolean absent;

        /** A malformed revision matches no key. */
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

    Condition condition() {
        return conditionFlags == null ? Condition.ALWAYS : conditionFlags.condition();
    }

    /** Always has an idempotency key: a command writes only once, and a session would cost another round trip. */
    WriteOptions options() throws RequestFailedException {
        return new WriteOptions(
                Optional.of(idempotencyKey == null ? UUID.randomUUID().toString() : idempotencyKey), acks(), explain);
    }

    private int acks() throws RequestFailedException {
        if (acks == null) {
            return WriteRequest.AS_THE_CLUSTER;
        }
        if (acks.equals("all")) {
            return WriteRequest.ALL;
        }
        if (!acks.matches("[1-9]\\d?")) {
            throw RequestFailedException.badRequest(
                    "--acks must be a number of replicas from 1 to 99, or all, not '" + acks + "'.");
        }
        return Integer.parseInt(acks);
    }

    /** Parses a TTL such as {@code 30s}. */
    static Lifetime parseTtl(String text) throws RequestFailedException {
        Optional<Lifetime> ttl = LifetimeText.parse(text);
        if (ttl.isEmpty()) {
            throw RequestFailedException.badRequest(
                    "A TTL must be an integer with the unit ms, s, m, h or d, from 1ms to 36525d, or" + " none, not '"
                            + text + "'. A number without a unit is in seconds.");
        }
        return ttl.get();
    }
}
