package io.quorate.transfer.export;

import io.quorate.core.key.KeyPrefix;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.format.RecordLine;
import io.quorate.transfer.key.Item;
import java.io.IOException;
import java.io.OutputStream;

/** Exports JSON Lines to a stream, such as standard output. It cannot discard anything. */
public record StreamTarget(OutputStream out) implements ExportTarget {
    @Override
    public ExportProgress open(KeyPrefix scope, boolean resume) throws CommandFailedException {
        if (resume) {
            throw CommandFailedException.usage("An export to standard output cannot be resumed. Specify a file.");
        }
        return ExportProgress.start(scope, "");
    }

    @Override
    public void write(Item item) throws IOException {
        RecordLine.write(item, out);
    }

    @Override
    public long sync() throws IOException {
        out.flush();
        return 0;
    }

    @Override
    public void close() {}
}
