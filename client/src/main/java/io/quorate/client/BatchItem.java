package io.quorate.client;

import io.quorate.api.Bytes;
import io.quorate.api.Command;

/**
 * One item of a batch: a write or a read.
 *
 * <pre>{@code
 * List<BatchItem> items = List.of(
 *         new BatchItem.Write(new Command.Add(Bytes.utf8("visits"), 1)),
 *         new BatchItem.Read(Bytes.utf8("name")));
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 */
public sealed interface BatchItem {
    /** Returns the key. */
    Bytes key();

    /** Returns the name of the operation in {@code POST /batch}: put, delete, add, expire or get. */
    String op();

    /** A write, whose result is a {@link WriteResult}. {@link Command.Get} is allowed only in atomic batches. */
    record Write(Command command) implements BatchItem {
        @Override
        public Bytes key() {
            return command.key();
        }

        @Override
        public String op() {
            if (command instanceof Command.Put) {
                return "put";
            } else if (command instanceof Command.Delete) {
                return "delete";
            } else if (command instanceof Command.Add) {
                return "add";
            } else if (command instanceof Command.Retime) {
                return "expire";
            } else if (command instanceof Command.Get) {
                return "get";
            }
            throw new IllegalArgumentException(unsupportedReason(command));
        }
    }

    private static String unsupportedReason(Command command) {
        if (command instanceof Command.OpenSession) {
            return "the client opens sessions automatically";
        }
        return command instanceof Command.Clear
                ? "a client cannot clear a partition; delete its keys instead"
                : "a client cannot write records of other clusters";
    }

    /** A linearizable read that runs concurrently with the batch's writes. Its result is a {@link ReadResult}. */
    record Read(Bytes key) implements BatchItem {
        @Override
        public String op() {
            return "get";
        }
    }
}
