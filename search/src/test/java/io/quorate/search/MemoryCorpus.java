package io.quorate.search;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.search.Content;
import io.quorate.redis.search.IndexDefinition;
import io.quorate.search.index.Corpus;
import io.quorate.search.index.Indexed;
import io.quorate.search.index.Layout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.SerialMergeScheduler;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** An index and its keys in memory. */
public final class MemoryCorpus implements Corpus {

    private final Layout layout;
    private final IndexWriter writer;
    private final Map<Bytes, Content> contents = new HashMap<>();
    private @Nullable IndexSearcher searcher;

    public Optional<Predicate<Bytes>> readable = Optional.empty();
    public boolean isExpired;
    public long heldBytes;

    public MemoryCorpus(Arguments create) throws CommandException {
        layout = new Layout(IndexDefinition.parse(create));
        try {
            writer = new IndexWriter(
                    new ByteBuffersDirectory(),
                    layout.configure(new IndexWriterConfig(), Long.MAX_VALUE)
                            .setMergeScheduler(new SerialMergeScheduler()));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** @param create the arguments of {@code FT.CREATE} after the name of the index, separated by spaces */
    public static MemoryCorpus of(String create) throws CommandException {
        return new MemoryCorpus(command((Object[]) ("FT.CREATE idx " + create).split(" ", -1)));
    }

    /** Returns a command whose arguments are bytes, or the text of any other object. */
    public static Arguments command(Object... words) {
        return new Arguments(Stream.of(words)
                .map(word -> word instanceof Bytes bytes ? bytes : Bytes.utf8(word.toString()))
                .toList());
    }

    /** Replaces a key by a hash. */
    public Indexed hash(Object key, Object... fieldsAndValues) {
        Arguments given = command(fieldsAndValues);
        SequencedMap<Bytes, Bytes> fields = new LinkedHashMap<>();
        for (int index = 0; index < given.count(); index += 2) {
            fields.put(given.at(index), given.at(index + 1));
        }
        return put(command(key).at(0), new Content.Hash(fields));
    }

    /** Replaces a key by a document. */
    public Indexed json(Object key, Object text) throws CommandException {
        Bytes canonical =
                io.quorate.redis.json.Parser.canonical(command(text).at(0), new io.quorate.redis.json.Meter());
        return put(command(key).at(0), new Content.Json(canonical));
    }

    private Indexed put(Bytes key, Content content) {
        contents.put(key, content);
        searcher = null;
        try {
            Indexed indexed = definition().prefixes().stream().anyMatch(key::startsWith)
                    ? layout.extract(key, content)
                    : new Indexed.Skipped();
            writer.deleteDocuments(new Term(Layout.KEY, new BytesRef(key.toArray())));
            if (indexed instanceof Indexed.Fields fields) {
                writer.addDocument(fields.fields());
            }
            return indexed;
        } catch (IOException | CommandException failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** Merges all segments into one. */
    public void merge() throws IOException {
        writer.forceMerge(1);
        searcher = null;
    }

    @Override
    public Layout layout() {
        return layout;
    }

    /** Ends the current segment if a key has changed. */
    @Override
    public IndexSearcher searcher() {
        if (searcher == null) {
            try {
                searcher = new IndexSearcher(DirectoryReader.open(writer));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
            searcher.setQueryCache(null);
            searcher.setSimilarity(layout.similarity());
        }
        return searcher;
    }

    @Override
    public Optional<Content> load(Bytes key) {
        return Optional.ofNullable(contents.get(key));
    }

    @Override
    public Optional<Predicate<Bytes>> readable() {
        return readable;
    }

    @Override
    public boolean isExpired() {
        return isExpired;
    }

    @Override
    public void hold(long bytes) {
        heldBytes += bytes;
    }
}
