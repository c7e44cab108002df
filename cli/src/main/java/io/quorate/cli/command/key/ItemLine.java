package io.quorate.cli.command.key;

import io.quorate.api.Command;
import io.quorate.cli.command.KeyText;
import io.quorate.client.BatchItem;
import io.quorate.client.BatchItemResult;
import io.quorate.client.QuorateException;
import io.quorate.client.ReadResult;
import io.quorate.client.WriteResult;
import io.quorate.client.transaction.CommitResult;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The output line for one item of a batch.
 *
 * @param text the tab-separated operation, key, outcome, detail (a sum, a value or an error) and revision
 * @param json the same for {@code -o json}
 * @param failure the error, if the item failed
 */
record ItemLine(String text, Map<String, Object> json, Optional<RequestFailedException> failure) {
    static ItemLine of(BatchItem item, BatchItemResult result) {
        try {
            return switch (result) {
                case WriteResult write -> applied(item, write.orThrow());
                case ReadResult read ->
                    read.orThrow()
                            .map(found -> found(item, found))
                            .orElseGet(() -> failed(item, SingleKeyCommand.missing(item.key())));
            };
        } catch (QuorateException failure) {
            return failed(item, RequestFailedException.of(failure));
        }
    }

    /** Returns the line for an item of an atomic batch. */
    static ItemLine of(Command command, CommitResult.Item done) {
        if (command instanceof Command.Get) {
            BatchItem read = new BatchItem.Read(command.key());
            return done.found().map(found -> found(read, found)).orElseGet(() -> missing(read));
        }
        return applied(
                new BatchItem.Write(command),
                new WriteResult.Applied(done.revision(), done.existed(), done.sum(), Optional.empty()));
    }

    private static ItemLine applied(BatchItem item, WriteResult.Applied applied) {
        OptionalLong sum = applied.sum();
        Map<String, Object> json = KeyText.json(item.key());
        json.put("outcome", "applied");
        json.put("revision", applied.revision().toString());
        json.put("existed", applied.existed());
        sum.ifPresent(number -> json.put("value", Long.toString(number)));
        String number = sum.isPresent() ? Long.toString(sum.getAsLong()) : "";
        return new ItemLine(columns(item, "applied", number, applied.revision().toString()), json, Optional.empty());
    }

    private static ItemLine found(BatchItem item, ReadResult.Found found) {
        Map<String, Object> json = KeyText.json(item.key());
        KeyText.putValue(json, found.value());
        json.put("revision", found.revision().toString());
        found.timeToLive().ifPresent(left -> json.put("expiresMillis", System.currentTimeMillis() + left.toMillis()));
        String value = KeyText.printable(found.value().bytes(), KeyText.MAX_VALUE_CHARS);
        return new ItemLine(columns(item, "found", value, found.revision().toString()), json, Optional.empty());
    }

    /** In an atomic batch, reading a missing key is not a failure. */
    private static ItemLine missing(BatchItem item) {
        Map<String, Object> json = KeyText.json(item.key());
        json.put("existed", false);
        return new ItemLine(columns(item, "missing", "", ""), json, Optional.empty());
    }

    private static ItemLine failed(BatchItem item, RequestFailedException failure) {
        Map<String, Object> json = KeyText.json(item.key());
        json.putAll(failure.json());
        String outcome =
                failure.isUnknown() ? "unknown" : String.valueOf(failure.json().get("error"));
        return new ItemLine(
                columns(item, outcome, String.valueOf(failure.getMessage()), ""), json, Optional.of(failure));
    }

    private static String columns(BatchItem item, String outcome, String detail, String revision) {
        return String.join("\t", item.op(), KeyText.onOneLine(item.key()), outcome, detail, revision);
    }
}
