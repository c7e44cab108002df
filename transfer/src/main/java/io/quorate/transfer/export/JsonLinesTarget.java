package io.quorate.transfer.export;

import io.quorate.core.key.KeyPrefix;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.format.RecordLine;
import io.quorate.transfer.key.Item;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Path;

/** Exports to a JSON Lines file, which is replaced if it exists. */
public final class JsonLinesTarget extends PartialExport {
    private OutputStream out = OutputStream.nullOutputStream();

    public JsonLinesTarget(Path destination) throws CommandFailedException {
        super(destination, "", true);
    }

    @Override
    public ExportProgress open(KeyPrefix scope, boolean resume) throws IOException, CommandFailedException {
        ExportProgress start = start(scope, resume);
        out = new BufferedOutputStream(Channels.newOutputStream(openFile(start)));
        return start;
    }

    @Override
    public void write(Item item) throws IOException {
        RecordLine.write(item, out);
    }

    @Override
    public long sync() throws IOException {
        out.flush();
        return super.sync();
    }
}
