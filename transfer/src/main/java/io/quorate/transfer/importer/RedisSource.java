package io.quorate.transfer.importer;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Entry;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.platform.text.Printable;
import io.quorate.resp.function.FunctionDump;
import io.quorate.transfer.collection.WholeKey;
import io.quorate.transfer.index.StoredIndexes;
import io.quorate.transfer.rdb.PayloadPipeline;
import io.quorate.transfer.rdb.RdbReader;
import io.quorate.transfer.rdb.RdbRecord;
import io.quorate.transfer.source.DatabaseMapping;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The keys of an RDB file or of a Redis server, under the prefixes of their databases. Not thread-safe. */
final class RedisSource implements RecordSource {
    /** The omitted databases that are named. */
    private static final int MAX_OMITTED = 256;

    interface Records extends Closeable {
        Optional<RdbRecord> next() throws IOException;

        List<String> warnings();

        /** See {@link RecordSource#isIncomplete}. */
        default boolean isIncomplete() {
            return !warnings().isEmpty();
        }
    }

    record File(InputStream in, RdbReader reader, List<String> warnings) implements Records {
        @Override
        public Optional<RdbRecord> next() throws IOException {
            return reader.next();
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }

    /** Present for a file. */
    final Optional<PayloadPipeline> pipeline;

    /** The libraries of functions among the entries that have been read. */
    final List<Bytes> libraries = new ArrayList<>();

    private final Records records;
    private final DatabaseMapping mapping;
    private final Set<Integer> used = new TreeSet<>();
    private final Set<Integer> destinations = new TreeSet<>();

    /** The first key that goes to database 0, by the database whose prefix it has. */
    private final Map<Integer, Bytes> prefixed = new TreeMap<>();

    private final Set<String> indexWarnings = new LinkedHashSet<>();
    private long libraryBytes;

    RedisSource(Records records, DatabaseMapping mapping, Optional<PayloadPipeline> pipeline) {
        this.records = records;
        this.mapping = mapping;
        this.pipeline = pipeline;
    }

    @Override
    public Optional<Entry> next() throws IOException {
        return records.next().map(record -> switch (record) {
            case RdbRecord.Selected(int database) -> {
                Bytes prefix = Databases.prefix(target(database).orElse(0));
                WholeKey marker = WholeKey.of(prefix, Bytes.EMPTY, Record.NEVER).with(Databases.MARKER);
                yield new Entry(
                        "database " + database, prefix.isEmpty() ? new ParseResult.Blank() : ParseResult.of(marker));
            }
            case RdbRecord.Library(Bytes source) -> new Entry("a function library", library(source));
            case RdbRecord.Indexes indexes -> new Entry("the search indexes", indexes(indexes));
            case RdbRecord.Unsupported(int database, Bytes key, String reason) ->
                entry(database, key, _ -> new ParseResult.Unsupported(reason));
            case RdbRecord.Key(int database, WholeKey whole) -> {
                Entry entry = entry(database, whole.key(), stored -> ParseResult.of(whole.named(stored)));
                if (!(entry.result() instanceof ParseResult.Parsed)) {
                    whole.close();
                }
                yield entry;
            }
        });
    }

    private ParseResult library(Bytes source) {
        libraryBytes += 1 + source.length();
        if (libraryBytes > FunctionDump.MAX_BYTES) {
            return new ParseResult.Unsupported(
                    "all libraries together have at most " + FunctionDump.MAX_BYTES + " bytes");
        }
        libraries.add(source);
        return new ParseResult.Blank();
    }

    private ParseResult indexes(RdbRecord.Indexes indexes) {
        OptionalInt target = mapping.target(indexes.database());
        if (target.isEmpty()) {
            return new ParseResult.Blank();
        }
        indexWarnings.addAll(indexes.warnings());
        return new ParseResult.Parsed(StoredIndexes.toKey(target.getAsInt(), indexes.catalog()));
    }

    private OptionalInt target(int database) {
        if (database < Databases.COUNT || used.size() < Databases.COUNT + MAX_OMITTED) {
            used.add(database);
        }
        mapping.target(database).ifPresent(destinations::add);
        return mapping.target(database);
    }

    private Entry entry(int database, Bytes key, Function<Bytes, ParseResult> parse) {
        OptionalInt target = target(database);
        if (target.isEmpty()) {
            return new Entry("", new ParseResult.Blank());
        }
        if (target.getAsInt() == 0) {
            prefixed.putIfAbsent(Databases.of(key), key);
        }
        // With the prefix, the empty key would replace the marker.
        Bytes stored = key.isEmpty() ? key : Databases.stored(target.getAsInt(), key);
        return new Entry(
                key.isEmpty() ? "database " + database : "key " + stored,
                ReservedKeys.matches(stored)
                        ? new ParseResult.Unsupported("the key is reserved")
                        : parse.apply(stored));
    }

    @Override
    public List<String> warnings() {
        Stream<String> merged = prefixed.keySet().stream()
                .filter(database -> database > 0 && isMarked(database))
                .map(database -> Printable.of(
                        "Warning: the keys with the prefix " + Databases.prefix(database) + " become keys of database "
                                + database + ". The first of these keys: " + prefixed.get(database) + "."));
        return Stream.of(
                        records.warnings().stream(),
                        indexWarnings.stream(),
                        mapping.warnings(List.copyOf(used)),
                        merged)
                .flatMap(each -> each)
                .toList();
    }

    @Override
    public boolean isIncomplete() {
        return records.isIncomplete()
                || !indexWarnings.isEmpty()
                || mapping.warnings(List.copyOf(used)).findAny().isPresent();
    }

    @Override
    public List<String> advice() {
        return mapping.advice(List.copyOf(used), !prefixed.isEmpty());
    }

    @Override
    public boolean isMarked(int database) {
        return destinations.contains(database);
    }

    @Override
    public void close() throws IOException {
        pipeline.ifPresent(PayloadPipeline::close);
        records.close();
    }
}
