package io.quorate.server.redis.execution;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.ItemResult;
import io.quorate.server.redis.protocol.Reply;
import java.util.List;
import java.util.Optional;

/**
 * What one command does to its keys, in up to three forms that come to the same.
 *
 * @param keys that it looks at or changes, at least one
 * @param evaluation what it comes to, given what the keys have
 * @param direct what the leader can do by itself, without anything being read first
 * @param split the command in several, one for each partition, if it may be done so
 */
public record KeyOperation(List<Bytes> keys, Evaluation evaluation, Optional<Direct> direct, Optional<Split> split) {
    public KeyOperation {
        keys = List.copyOf(keys);
    }

    /** An operation that has to be evaluated here. */
    public static KeyOperation evaluated(Bytes key, Evaluation evaluation) {
        return new KeyOperation(List.of(key), evaluation, Optional.empty(), Optional.empty());
    }

    /** An operation that the leader can do by itself. */
    public static KeyOperation direct(Bytes key, Direct direct, Evaluation evaluation) {
        return new KeyOperation(List.of(key), evaluation, Optional.of(direct), Optional.empty());
    }

    /** Changes the draft and answers; does the same each time that it is called with the same. */
    public interface Evaluation {
        Reply on(WriteBuffer buffer);
    }

    /**
     * A write that comes to what the command is to do.
     *
     * @param onConditionFailed the answer when a condition does not hold; without one the command is evaluated here then
     */
    public record Direct(List<Command> commands, ReplyBuilder replyBuilder, Optional<Reply> onConditionFailed) {
        public Direct {
            commands = List.copyOf(commands);
        }

        /** A write of one command without a condition. */
        public static Direct of(Command command, ReplyBuilder replyBuilder) {
            return new Direct(List.of(command), replyBuilder, Optional.empty());
        }

        /** A write of one command with a condition. */
        public static Direct of(Command command, ReplyBuilder replyBuilder, Reply onConditionFailed) {
            return new Direct(List.of(command), replyBuilder, Optional.of(onConditionFailed));
        }
    }

    /** Makes the answer from the results of a write's commands. */
    public interface ReplyBuilder {
        Reply of(List<ItemResult> results);
    }

    /** A command over several keys as several of the same kind. */
    public interface Split {
        /** The command over some of the keys. */
        KeyOperation of(List<Integer> indexes);

        /** How many bytes it writes under one of the keys. */
        default long bytes(int index) {
            return 0;
        }

        /** The answer to the whole, when none of them failed. */
        Reply merge(List<Part> parts);
    }

    /** What the command over some of the keys was answered. */
    public record Part(List<Integer> indexes, Reply reply) {}
}
