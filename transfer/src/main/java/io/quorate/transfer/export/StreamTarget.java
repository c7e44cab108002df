package io.quorate.transfer.export;

import io.quorate.transfer.format.RecordLine;
import io.quorate.transfer.key.Item;
import java.io.IOException;
import java.io.OutputStream;

/** Exports JSON Lines to a stream, such as standard output.  */
public record StreamTarget(OutputStream out) implements ExportTarget {

    @Override
    public void write(Item item) throws IOException {
        RecordLine.write(item, out);
    }

    @Override
    public long sync() throws IOException {
        out.flush();
        return 0;
    }
}
