package io.quorate.cli.export;

import io.quorate.api.KeyedRecord;
import io.quorate.cli.collection.ElementSpool;
import io.quorate.cli.transfer.InvalidTransferException;
import io.quorate.cli.transfer.RecordLine;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** Exports JSON Lines to a stream, such as standard output. */
public final class StreamTarget implements ExportTarget {
    private final OutputStream out;
    private long bytes;

    public StreamTarget(OutputStream out) {
        this.out = new BufferedOutputStream(out, 1 << 16);
    }

    @Override
    public ExportProgress open(String prefix, boolean resume) throws InvalidTransferException {
        if (resume) {
            throw new InvalidTransferException("An export to standard output cannot be resumed. Specify a file.");
        }
        return ExportProgress.start(prefix, "");
    }

    @Override
    public long write(List<KeyedRecord> page) throws IOException {
        bytes += RecordLine.write(page, out);
        return bytes;
    }

    @Override
    public long write(KeyedRecord collection, ElementSpool elements) throws IOException {
        bytes += RecordLine.write(collection, elements, out);
        return bytes;
    }

    @Override
    public void saveProgress(ExportProgress progress) {}

    @Override
    public void finish() {}

    @Override
    public void close() {}
}
