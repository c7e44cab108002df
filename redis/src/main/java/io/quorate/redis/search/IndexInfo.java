package io.quorate.redis.search;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.Scores;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The reply of {@code FT.INFO}. Clients read it by position, so it has every entry of Redis Stack 7.4 in the same order.
 * Those that describe the internals of Redis are 0. Quorate's own entries come last.
 */
public final class IndexInfo {

    /**
     * @param records the number of postings
     * @param fractionIndexed from 0 to 1
     * @param failures the number of keys that could not be indexed
     * @param pendingKeys an estimate of the keys that a build or a repair has yet to read
     */
    public record Statistics(
            long documents,
            long maxDocId,
            long terms,
            long records,
            long sizeBytes,
            boolean isIndexing,
            double fractionIndexed,
            long failures,
            Optional<String> lastFailure,
            Optional<Bytes> lastFailureKey,
            long openCursors,
            long pendingKeys) {}

    private static final double MEGABYTE = 1 << 20;
    private static final Reply NONE = Reply.bulk("N/A");
    private static final Reply ZERO = decimal(0);

    /** The number of cursors that Redis allows on an index. */
    private static final int CURSOR_CAPACITY = 128;

    private final List<Map.Entry<Reply, Reply>> entries = new ArrayList<>();

    private IndexInfo() {}

    public static Reply reply(IndexDefinition index, Statistics statistics) {
        return new Reply.Versioned(reply(index, statistics, false), reply(index, statistics, true));
    }

    private static Reply reply(IndexDefinition index, Statistics statistics, boolean isResp3) {
        Reply cursors = new Reply.Int(statistics.openCursors());
        IndexInfo info = new IndexInfo()
                .put("index_name", new Reply.Bulk(index.name()))
                .put("index_options", Reply.array(index.hints(), hint -> Reply.bulk(hint.name())))
                .put("index_definition", definition(index))
                .put("attributes", Reply.array(index.fields(), field -> attribute(field, isResp3)))
                .putSizes(statistics)
                .put("hash_indexing_failures", new Reply.Int(statistics.failures()))
                .put("total_indexing_time", ZERO)
                .put("indexing", Reply.flag(statistics.isIndexing()))
                .put("percent_indexed", decimal(statistics.fractionIndexed()))
                .putAll("number_of_uses cleaning", Reply.ZERO)
                .put(
                        "gc_stats",
                        new IndexInfo()
                                .putAll(
                                        "bytes_collected total_ms_run total_cycles average_cycle_time_ms last_run_time_ms",
                                        ZERO)
                                .putAll("gc_numeric_trees_missed gc_blocks_denied", ZERO)
                                .toMap())
                .put(
                        "cursor_stats",
                        Reply.map(
                                "global_idle global_total index_capacity index_total",
                                cursors,
                                cursors,
                                new Reply.Int(CURSOR_CAPACITY),
                                cursors));
        index.stopWords().ifPresent(words -> info.put("stopwords_list", Reply.array(words, Reply.Bulk::new)));
        return info.put(
                        "dialect_stats",
                        new IndexInfo()
                                .putAll("dialect_1 dialect_2 dialect_3 dialect_4", Reply.ZERO)
                                .toMap())
                .put(
                        "Index Errors",
                        errors(statistics.failures(), statistics.lastFailure(), statistics.lastFailureKey()))
                .put(
                        "field statistics",
                        Reply.array(
                                index.fields(),
                                field -> names(field)
                                        .put("Index Errors", errors(0, Optional.empty(), Optional.empty()))
                                        .toMap()))
                .put("pending_keys", new Reply.Int(statistics.pendingKeys()))
                .put("size_bytes", new Reply.Int(statistics.sizeBytes()))
                .toMap();
    }

    private IndexInfo putSizes(Statistics statistics) {
        Reply megabytes = decimal(statistics.sizeBytes() / MEGABYTE);
        return put("num_docs", new Reply.Int(statistics.documents()))
                .put("max_doc_id", new Reply.Int(statistics.maxDocId()))
                .put("num_terms", new Reply.Int(statistics.terms()))
                .put("num_records", new Reply.Int(statistics.records()))
                .put("inverted_sz_mb", megabytes)
                .put("vector_index_sz_mb", ZERO)
                .put("total_inverted_index_blocks", Reply.ZERO)
                .putAll("offset_vectors_sz_mb doc_table_size_mb sortable_values_size_mb key_table_size_mb", ZERO)
                .putAll("tag_overhead_sz_mb text_overhead_sz_mb", ZERO)
                .put("total_index_memory_sz_mb", megabytes)
                .put("geoshapes_sz_mb", ZERO)
                .put(
                        "records_per_doc_avg",
                        decimal(statistics.records() / Math.max(1.0, (double) statistics.documents())))
                .put(
                        "bytes_per_record_avg",
                        decimal(statistics.sizeBytes() / Math.max(1.0, (double) statistics.records())))
                .putAll("offsets_per_term_avg offset_bits_per_record_avg", ZERO);
    }

    private static Reply definition(IndexDefinition index) {
        IndexInfo info = new IndexInfo()
                .put("key_type", Reply.bulk(index.isJson() ? "JSON" : "HASH"))
                .put("prefixes", Reply.array(index.prefixes(), Reply.Bulk::new));
        index.filter().ifPresent(filter -> info.put("filter", new Reply.Bulk(filter)));
        if (index.language() != Language.ENGLISH) {
            info.put("default_language", Reply.bulk(index.language().lowerCaseName()));
        }
        index.languageField().ifPresent(field -> info.put("language_field", new Reply.Bulk(field)));
        info.put("default_score", decimal(index.score()));
        index.scoreField().ifPresent(field -> info.put("score_field", new Reply.Bulk(field)));
        return info.toMap();
    }

    private static IndexInfo names(SchemaField field) {
        return new IndexInfo()
                .put("identifier", new Reply.Bulk(field.identifier()))
                .put("attribute", new Reply.Bulk(field.name()));
    }

    private static Reply attribute(SchemaField field, boolean isResp3) {
        IndexInfo info = names(field).put("type", Reply.bulk(field.type().keyword()));
        switch (field.type()) {
            case FieldType.Text(double weight) -> info.put("WEIGHT", decimal(weight));
            case FieldType.Tag(Bytes separator) -> info.put("SEPARATOR", new Reply.Bulk(separator));
            case FieldType.Numeric _, FieldType.Geo _ -> {}
            case FieldType.Vector vector -> {
                info.put("algorithm", Reply.bulk(vector.algorithm().name()))
                        .put("data_type", Reply.bulk(vector.element().name()))
                        .put("dim", new Reply.Int(vector.dimensions()))
                        .put("distance_metric", Reply.bulk(vector.metric().name()));
                if (vector.algorithm() == FieldType.Vector.Algorithm.HNSW) {
                    info.put("M", new Reply.Int(vector.connections()))
                            .put("ef_construction", new Reply.Int(vector.efConstruction()));
                }
            }
        }
        List<Reply> flags =
                field.flags().stream().map(flag -> Reply.bulk(flag.name())).toList();
        return isResp3
                ? info.put("flags", new Reply.Array(flags)).toMap()
                : new Reply.Array(Stream.concat(Reply.flattened(info.entries).stream(), flags.stream())
                        .toList());
    }

    private static Reply errors(long failures, Optional<String> last, Optional<Bytes> key) {
        return new IndexInfo()
                .put("indexing failures", new Reply.Int(failures))
                .put("last indexing error", last.map(Reply::bulk).orElse(NONE))
                .put("last indexing error key", key.<Reply>map(Reply.Bulk::new).orElse(NONE))
                .toMap();
    }

    private static Reply decimal(double number) {
        return new Reply.DoubleReply(Scores.format(number));
    }

    private IndexInfo put(String name, Reply value) {
        entries.add(Map.entry(Reply.bulk(name), value));
        return this;
    }

    /** @param names separated by spaces */
    private IndexInfo putAll(String names, Reply value) {
        Stream.of(names.split(" ", -1)).forEach(name -> put(name, value));
        return this;
    }

    private Reply toMap() {
        return new Reply.MapReply(entries);
    }
}
