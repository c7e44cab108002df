package io.quorate.cli.transfer;

import io.quorate.api.KeyedRecord;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** One JSON object per line to whatever the process is connected to. */
public final class StreamTarget implements ExportTarget {
    private final OutputStream out;
    private long bytes;

    public StreamTarget(OutputStream out) {
        this.out = new BufferedOutputStream(out, 1 << 16);
    }

    @Override
    public ExportProgress open(String prefix, boolean resume) throws InvalidTransferException {
        if (resume) {
            throw new InvalidTransferException("An export to the standard output cannot be continued: name a file.");
        }
        return ExportProgress.start(prefix);
    }

    @Override
    public long write(List<KeyedRecord> page) throws IOException {
        bytes += RecordLine.write(page, out);
        return bytes;
    }

    @Override
    public void saveProgress(ExportProgress progress) {}

    @Override
    public void finish() {}

    @Override
    public void close() {}
}
