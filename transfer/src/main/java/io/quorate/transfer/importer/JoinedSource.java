package io.quorate.transfer.importer;

import io.quorate.api.Limits;
import io.quorate.redis.transfer.StringElements;
import io.quorate.transfer.collection.ElementSpool;
import io.quorate.transfer.collection.WholeKey;
import java.io.IOException;
import java.util.Optional;

/** Joins the consecutive {@linkplain ParseResult.Part parts} of each collection into one entry. Not thread-safe. */
final class JoinedSource {
    private final RecordSource source;
    private Optional<RecordSource.Entry> lookahead = Optional.empty();

    JoinedSource(RecordSource source) {
        this.source = source;
    }

    /** Like {@link RecordSource#next}. A collection that lacks a part is malformed. A chunked string becomes chunks. */
    Optional<RecordSource.Entry> next() throws IOException {
        Optional<RecordSource.Entry> next = lookahead.isPresent() ? lookahead : source.next();
        lookahead = Optional.empty();
        if (next.isPresent()
                && next.get().result() instanceof ParseResult.Parsed(WholeKey whole)
                && whole.record().value().bytes().length() > Limits.MAX_VALUE_BYTES) {
            ElementSpool chunks =
                    ElementSpool.of(StringElements.of(whole.record().value()));
            return Optional.of(
                    new RecordSource.Entry(next.get().location(), new ParseResult.Parsed(whole.with(chunks))));
        }
        return next.isPresent() && next.get().result() instanceof ParseResult.Part first
                ? Optional.of(new RecordSource.Entry(next.get().location(), join(first)))
                : next;
    }

    private ParseResult join(ParseResult.Part first) throws IOException {
        ElementSpool elements = ElementSpool.of(first.elements().stream());
        long missing = first.number() == 0 ? -1 : 0;
        for (ParseResult.Part last = first; last.hasMore(); ) {
            Optional<RecordSource.Entry> next = source.next();
            ParseResult result = next.map(RecordSource.Entry::result).orElse(null);
            if (result instanceof ParseResult.Part part
                    && part.number() > 0
                    && part.record().equals(first.record())) {
                missing = missing < 0 && part.number() != last.number() + 1 ? last.number() + 1 : missing;
                part.elements().forEach(elements::add);
                last = part;
            } else if (!(result instanceof ParseResult.Blank)) {
                lookahead = next;
                missing = missing < 0 ? last.number() + 1 : missing;
                break;
            }
        }
        if (missing < 0) {
            return new ParseResult.Parsed(WholeKey.of(first.record()).with(elements));
        }
        elements.close();
        return new ParseResult.Malformed("the collection " + first.record().key() + " is incomplete: part " + missing
                + " is missing or out of order");
    }
}
