package io.quorate.transfer.format;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.JsonDocuments;
import io.quorate.platform.text.MalformedJsonException;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.KeyTarget;
import java.io.IOException;
import java.io.Reader;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Reads records from a JSON array, or from objects that span several lines. */
record DocumentSource(Reader reader, Predicate<String> ignores) implements KeySource {
    @Override
    public void copyTo(KeyTarget target) throws IOException, CommandFailedException {
        RecordParser records = new RecordParser(target, ignores);
        JsonDocuments documents = new JsonDocuments(reader, RecordParser.MAX_BYTES);
        try {
            for (Optional<JsonNode> next = documents.next(); next.isPresent(); next = documents.next()) {
                records.read("line " + documents.line(), next.get());
            }
            records.finish();
        } catch (MalformedJsonException malformed) {
            records.write("line " + documents.line(), Item.fatal("invalid JSON: " + malformed.getMessage()));
        } finally {
            documents.close();
        }
    }
}
