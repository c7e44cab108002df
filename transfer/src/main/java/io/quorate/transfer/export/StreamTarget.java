package io.quorate.transfer.export;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.collection.WholeKey;
import io.quorate.transfer.importer.RecordLine;
import java.io.IOException;
import java.io.OutputStream;

/** Exports JSON Lines to a stream, such as standard output. It cannot discard anything. */
public record StreamTarget(OutputStream out) implements ExportTarget {
    @Override
    public ExportProgress open(String prefix, boolean resume) throws CommandFailedException {
        if (resume) {
            throw CommandFailedException.usage("An export to standard output cannot be resumed. Specify a file.");
        }
        return ExportProgress.start(prefix, "");
    }

    @Override
    public void write(WholeKey whole) throws IOException {
        RecordLine.write(whole, out);
    }

    @Override
    public long sync() throws IOException {
        out.flush();
        return 0;
    }

    @Override
    public void close() {}
}
