package io.quorate.transfer.importer;

import io.quorate.platform.text.JsonDocuments;
import io.quorate.platform.text.MalformedJsonException;
import java.io.IOException;
import java.io.Reader;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads records from a JSON array, or from objects that span several lines. Not thread-safe. */
final class DocumentSource implements RecordSource {
    private final JsonDocuments documents;
    private final Predicate<String> ignores;

    DocumentSource(Reader reader, Predicate<String> ignores) {
        this.ignores = ignores;
        this.documents = new JsonDocuments(reader, RecordLine.MAX_BYTES);
    }

    @Override
    public Optional<Entry> next() throws IOException {
        try {
            return documents
                    .next()
                    .map(object -> RecordLine.read(object, ignores))
                    .map(this::read);
        } catch (MalformedJsonException malformed) {
            return Optional.of(read(new ParseResult.Fatal("invalid JSON: " + malformed.getMessage())));
        }
    }

    private Entry read(ParseResult result) {
        return new Entry("line " + documents.line(), result);
    }

    @Override
    public void close() {
        documents.close();
    }
}
