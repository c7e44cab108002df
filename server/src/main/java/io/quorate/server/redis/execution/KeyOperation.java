package io.quorate.server.redis.execution;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.ItemResult;
import io.quorate.server.redis.protocol.Reply;
import java.util.List;
import java.util.Optional;

/**
 * The effect of a command on its keys, in up to three equivalent forms.
 *
 * @param keys the keys that it reads or writes, at least one
 * @param evaluation computes the effect locally from the current records
 * @param direct a write that the leader can evaluate without a prior read
 * @param split divides the command by partition, if that is allowed
 */
public record KeyOperation(List<Bytes> keys, Evaluation evaluation, Optional<Direct> direct, Optional<Split> split) {
    public KeyOperation {
        keys = List.copyOf(keys);
    }

    /** An operation that must be evaluated locally. */
    public static KeyOperation evaluated(Bytes key, Evaluation evaluation) {
        return new KeyOperation(List.of(key), evaluation, Optional.empty(), Optional.empty());
    }

    /** An operation that the leader can evaluate. */
    public static KeyOperation direct(Bytes key, Direct direct, Evaluation evaluation) {
        return new KeyOperation(List.of(key), evaluation, Optional.of(direct), Optional.empty());
    }

    /** Updates the buffer and returns the reply. It must be deterministic, because it may be retried. */
    public interface Evaluation {
        Reply on(WriteBuffer buffer);
    }

    /**
     * A write that is equivalent to the command.
     *
     * @param onConditionFailed the reply if a condition fails; if empty, the command is then evaluated locally
     */
    public record Direct(List<Command> commands, ReplyBuilder replyBuilder, Optional<Reply> onConditionFailed) {
        public Direct {
            commands = List.copyOf(commands);
        }

        public static Direct of(Command command, ReplyBuilder replyBuilder) {
            return new Direct(List.of(command), replyBuilder, Optional.empty());
        }

        public static Direct of(Command command, ReplyBuilder replyBuilder, Reply onConditionFailed) {
            return new Direct(List.of(command), replyBuilder, Optional.of(onConditionFailed));
        }
    }

    /** Builds the reply from the results of a write's commands. */
    public interface ReplyBuilder {
        Reply of(List<ItemResult> results);
    }

    /** Divides a multi-key command into commands of the same kind. */
    public interface Split {
        /** Returns the command for the keys at these indexes. */
        KeyOperation of(List<Integer> indexes);

        /** Returns the number of bytes written for the key at this index. */
        default long bytes(int index) {
            return 0;
        }

        /** Combines the replies of the parts, all of which succeeded. */
        Reply merge(List<Part> parts);
    }

    /** The reply for a subset of the keys. */
    public record Part(List<Integer> indexes, Reply reply) {}
}
