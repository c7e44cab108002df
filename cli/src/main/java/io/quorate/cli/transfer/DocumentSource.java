package io.quorate.cli.transfer;

import io.quorate.server.text.MalformedJsonException;
import io.quorate.server.text.WrittenJson;
import java.io.IOException;
import java.io.Reader;
import java.util.Optional;

/** Records that are the elements of an array, or each on several lines. Not thread-safe. */
final class DocumentSource implements RecordSource {
    private final WrittenJson documents;

    DocumentSource(Reader reader) {
        this.documents = new WrittenJson(reader, RecordLine.MAX_BYTES);
    }

    @Override
    public Optional<Read> next() throws IOException {
        try {
            return documents.next().map(RecordLine::read).map(this::read);
        } catch (MalformedJsonException malformed) {
            return Optional.of(read(new Reading.Broken("it is not JSON: " + malformed.getMessage())));
        }
    }

    private Read read(Reading reading) {
        return new Read("line " + documents.line(), reading);
    }

    @Override
    public void close() {
        documents.close();
    }
}
