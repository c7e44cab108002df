package io.quorate.cli.transfer;

import io.quorate.server.store.json.RecordFolder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A folder with one JSON file per key, read in the order of the files' names. Not thread-safe. */
public final class FolderSource implements RecordSource {
    private final RecordFolder folder;
    private final List<String> names;
    private int next;

    public FolderSource(RecordFolder folder) throws IOException {
        this.folder = folder;
        this.names = folder.names();
    }

    @Override
    public Optional<Read> next() throws IOException {
        if (next == names.size()) {
            return Optional.empty();
        }
        String name = names.get(next++);
        return Optional.of(new Read("file " + name, reading(name)));
    }

    private Reading reading(String name) throws IOException {
        return switch (folder.read(name)) {
            case RecordFolder.Content.Found(var record) -> new Reading.Found(record);
            case RecordFolder.Content.NoKey _ -> new Reading.Nothing();
            case RecordFolder.Content.Malformed(String why) -> new Reading.Malformed(why);
        };
    }

    @Override
    public void close() {}
}
