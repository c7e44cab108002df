package io.quorate.search.index;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.key.LongKeys;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.search.Content;
import io.quorate.redis.search.FieldType;
import io.quorate.redis.search.IndexDefinition;
import io.quorate.redis.search.Language;
import io.quorate.redis.search.OptionReader;
import io.quorate.redis.search.SchemaField;
import io.quorate.search.text.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.index.FieldInvertState;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LogByteSizeMergePolicy;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.similarities.BM25Similarity;
import org.apache.lucene.search.similarities.Similarity;

/**
 * How an index maps keys to Lucene documents. Thread-safe.
 *
 * <p>A document stores nothing but its key, because replies take their content from the store. Each field of the schema is a
 * {@link Column}. As in Redis, all {@code TEXT} fields share one list of postings for each word, so that a query without a
 * field reads one list, and a word has one document frequency. The upper bits of a position say which field it is in.
 */
public final class Layout {

    /** The key, as a {@linkplain #termOf term} and as binary doc values. */
    public static final String KEY = "key";

    /** Finds the documents with long keys, whose terms do not spell them out. */
    public static final Term LONG_KEY = new Term("_qlong", "");

    /** The words of all {@code TEXT} fields. */
    public static final String WORDS = "words";

    /** The stems that differ from their words, at the positions of these. */
    public static final String STEMS = "stems";

    /**
     * The words that only line breaks separate, joined as Redis indexes them, and as clients such as RedisVL therefore ask for
     * them. Each is at the position of its first part, and its payload is the number of positions of all parts, in 4 bytes.
     */
    public static final String JOINED = "joined";

    /** The names of the {@code INDEXMISSING} columns that the key lacks. */
    public static final String MISSING = "missing";

    /** The names of the {@code TEXT} columns with {@code INDEXEMPTY} that are empty. */
    public static final String EMPTY = "empty";

    /** The value of the {@code SCORE_FIELD}, as doc values with the bits of a float. */
    public static final String SCORE = "score";

    /** The bits of a position that count the words within a field. */
    public static final int POSITION_BITS = 24;

    /** Norms are exact: the number of words in the upper bits, and the frequency of the most frequent one in these. */
    public static final int FREQUENCY_BITS = 12;

    /** A selective query costs about as much in each segment, so fewer than by default are worth more merging. */
    private static final int MERGE_FACTOR = 7;

    /** Only its norms matter, because queries compute their own scores. */
    private static final Similarity SIMILARITY = new BM25Similarity() {
        @Override
        public long computeNorm(FieldInvertState state) {
            return (long) state.getLength() << FREQUENCY_BITS
                    | Math.min(state.getMaxTermFrequency(), (1 << FREQUENCY_BITS) - 1);
        }
    };

    private final IndexDefinition definition;
    private final SequencedMap<Bytes, Column> columns = new LinkedHashMap<>();
    private final List<Column> textColumns = new ArrayList<>();
    private final Words words;
    private final Optional<KeyFilter> filter;
    private final Optional<Source> languageSource;
    private final Optional<Source> scoreSource;

    public Layout(IndexDefinition definition) throws CommandException {
        this.definition = definition;
        for (SchemaField field : definition.fields()) {
            Source source = Source.of(field.identifier(), definition.isJson());
            Column column = new Column(field, source, "f" + columns.size(), "s" + columns.size(), textColumns.size());
            columns.put(field.name(), column);
            if (field.type() instanceof FieldType.Text) {
                textColumns.add(column);
            }
        }
        filter = KeyFilter.of(definition);
        words = new Words(definition.stopWords());
        languageSource = definition.languageField().map(field -> Source.of(field, definition.isJson()));
        scoreSource = definition.scoreField().map(field -> Source.of(field, definition.isJson()));
    }

    public IndexDefinition definition() {
        return definition;
    }

    public Optional<Column> column(Bytes name) {
        return Optional.ofNullable(columns.get(name));
    }

    /** Returns the {@code TEXT} columns in the order of their numbers. */
    public List<Column> textColumns() {
        return Collections.unmodifiableList(textColumns);
    }

    /** Returns the fields of a hash that decide whether and how it is indexed. */
    public Set<Bytes> hashFields() {
        return Stream.of(
                        columns.values().stream().map(Column::source),
                        filter.stream().flatMap(KeyFilter::sources),
                        languageSource.stream(),
                        scoreSource.stream())
                .flatMap(sources -> sources.map(Source::identifier))
                .collect(Collectors.toSet());
    }

    public Words words() {
        return words;
    }

    /** Whether some keys may be indexed as Chinese. */
    public boolean mayBeChinese() {
        return definition.language() == Language.CHINESE || languageSource.isPresent();
    }

    public Similarity similarity() {
        return SIMILARITY;
    }

    /**
     * Sets the similarity, the codec and the merge policy. Text arrives as tokens, so the analyzer is not used. The policy
     * merges only adjacent segments, which keeps documents, and so results that tie, in the order in which they were added.
     *
     * @param graphBytes the heap memory for the graph that a merge builds; 0 for an index without graphs
     */
    public IndexWriterConfig configure(IndexWriterConfig config, long graphBytes) {
        Map<String, KnnVectorsFormat> formats = new HashMap<>();
        int connections = 0;
        for (Column column : columns.values()) {
            if (column.type() instanceof FieldType.Vector vector
                    && !column.source().isMultiple()) {
                formats.put(column.name(), new VectorFormat(vector, graphBytes > 0));
                connections = Math.max(
                        connections,
                        vector.algorithm() == FieldType.Vector.Algorithm.HNSW ? Math.max(2, vector.connections()) : 0);
            }
        }
        LogByteSizeMergePolicy bySize = new LogByteSizeMergePolicy();
        bySize.setMergeFactor(MERGE_FACTOR);
        // By default, the many small segments of updates would have one of up to 16 MB rewritten again and again.
        bySize.setMinMergeMB(0);
        return config.setSimilarity(SIMILARITY)
                .setMergePolicy(
                        connections > 0 && graphBytes > 0 ? new GraphMergePolicy(connections, graphBytes) : bySize)
                .setCodec(new IndexCodec(formats));
    }

    /**
     * Maps a key that has one of the prefixes. Text is not analyzed until the fields are added to an index.
     *
     * @throws CommandException if the key exceeds a limit that Redis does not have
     */
    public Indexed extract(Bytes key, Content content) throws CommandException {
        if (content instanceof Content.Json != definition.isJson()
                || (filter.isPresent() && !filter.get().passes(key, content))) {
            return new Indexed.Skipped();
        }
        DocumentBuilder document = new DocumentBuilder(key);
        for (Column column : columns.values()) {
            try {
                document.add(column, column.values(content));
            } catch (CommandException invalid) {
                if (invalid.isLimit()) {
                    throw invalid;
                }
                return new Indexed.Failed(column.field().name(), invalid.reply().text());
            }
        }
        Bytes score = scoreSource.isEmpty() ? null : scoreSource.get().first(content);
        Bytes language = languageSource.isEmpty() ? null : languageSource.get().first(content);
        if (score != null) {
            document.addScore(OptionReader.number(score));
        }
        return document.build(
                words, Optional.ofNullable(language).flatMap(Language::named).orElse(definition.language()));
    }

    /** Returns the term of a key. Lucene limits a term to 32 KB, so that of a long key ends with a digest. */
    public static Bytes termOf(Bytes key) {
        return LongKeys.isLong(key)
                ? BytePacker.join(List.of(key.view(0, LongKeys.SHORT_BYTES), Bytes.wrap(Checksums.sha256(key))))
                : key;
    }
}
