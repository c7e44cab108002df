package io.quorate.cli.export;

import io.quorate.api.KeyedRecord;
import io.quorate.cli.collection.ElementSpool;
import io.quorate.cli.transfer.InvalidTransferException;
import io.quorate.cli.transfer.RecordLine;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Exports to a JSON Lines file, which appears atomically when the export is complete. Not thread-safe. */
public final class JsonLinesTarget implements ExportTarget {
    private final PartialExport export;
    private @Nullable FileChannel file;
    private long bytes;

    /** @param destination a file, which is replaced if it exists */
    public JsonLinesTarget(Path destination) throws InvalidTransferException {
        this.export = PartialExport.ofFile(destination, "");
    }

    @Override
    public ExportProgress open(String prefix, boolean resume) throws IOException, InvalidTransferException {
        ExportProgress start = export.open(prefix, resume);
        file = export.openFile(start);
        bytes = start.bytes();
        return start;
    }

    @Override
    public long write(List<KeyedRecord> page) throws IOException {
        bytes += RecordLine.write(page, new BufferedOutputStream(Channels.newOutputStream(opened()), 1 << 16));
        return bytes;
    }

    @Override
    public long write(KeyedRecord collection, ElementSpool elements) throws IOException {
        bytes += RecordLine.write(collection, elements, Channels.newOutputStream(opened()));
        return bytes;
    }

    @Override
    public void saveProgress(ExportProgress progress) throws IOException {
        opened().force(true);
        export.saveProgress(progress);
    }

    @Override
    public void finish() throws IOException {
        opened().force(true);
        opened().close();
        export.finish();
    }

    private FileChannel opened() throws IOException {
        if (file == null) {
            throw new IOException("the export is not open");
        }
        return file;
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
