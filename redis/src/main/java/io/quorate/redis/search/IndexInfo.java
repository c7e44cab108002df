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
 * Those of structures that Quorate lacks are 0, and {@code inverted_sz_mb} has all but the vectors, so that the sizes add up.
 * Quorate's own entries come last.
 */
public final class IndexInfo {

    /**
     * @param records the number of postings
     * @param occurrences the number of words in all documents
     * @param vectorBytes a part of {@code bytes}
     */
    public record Sizes(
            long documents, long maxDocId, long terms, long records, long occurrences, long vectorBytes, long bytes) {}

    /** The number of keys that could not be indexed, and the last of them. */
    public record Failures(long count, Optional<String> reason, Optional<Bytes> key) {
        public static final Failures NONE = new Failures(0, Optional.empty(), Optional.empty());

        public Failures with(String nextReason, Bytes nextKey) {
            return new Failures(count + 1, Optional.of(nextReason), Optional.of(nextKey));
        }
    }

    /** @param queries their number in each dialect, from 1 on */
    public record Activity(List<Long> queries, long indexingNanos, Map<Bytes, Failures> failuresByField) {}

    /** The open cursors of the index and of its worker, and how many a worker keeps. */
    public record CursorCounts(long ofIndex, long ofWorker, long capacity) {}

    /**
     * @param fractionIndexed from 0 to 1
     * @param pendingKeys an estimate of the keys that a build or a repair has yet to read
     */
    public record Statistics(
            Sizes sizes,
            Activity activity,
            Failures failures,
            CursorCounts cursors,
            double fractionIndexed,
            long pendingKeys) {}

    private static final double NANOS_PER_MILLI = 1e6;
    private static final double MEGABYTE = 1 << 20;
    private static final Reply NONE = Reply.bulk("N/A");
    private static final Reply ZERO = decimal(0);

    private final List<Map.Entry<Reply, Reply>> entries = new ArrayList<>();

    private IndexInfo() {}

    public static Reply reply(IndexDefinition index, Statistics statistics) {
        return new Reply.Versioned(reply(index, statistics, false), reply(index, statistics, true));
    }

    private static Reply reply(IndexDefinition index, Statistics statistics, boolean isResp3) {
        Activity activity = statistics.activity();
        IndexInfo info = new IndexInfo()
                .put("index_name", new Reply.Bulk(index.name()))
                .put("index_options", Reply.array(index.hints(), hint -> Reply.bulk(hint.name())))
                .put("index_definition", definition(index))
                .put("attributes", Reply.array(index.fields(), field -> attribute(field, isResp3)))
                .putSizes(statistics.sizes())
                .put(
                        "hash_indexing_failures",
                        new Reply.Int(statistics.failures().count()))
                .put("total_indexing_time", decimal(activity.indexingNanos() / NANOS_PER_MILLI))
                .put("indexing", Reply.flag(statistics.pendingKeys() > 0))
                .put("percent_indexed", decimal(statistics.fractionIndexed()))
                .put(
                        "number_of_uses",
                        new Reply.Int(activity.queries().stream()
                                .mapToLong(Long::longValue)
                                .sum()))
                .put("cleaning", Reply.ZERO)
                .put(
                        "gc_stats",
                        new IndexInfo()
                                .putAll(
                                        "bytes_collected total_ms_run total_cycles average_cycle_time_ms last_run_time_ms",
                                        ZERO)
                                .putAll("gc_numeric_trees_missed gc_blocks_denied", ZERO)
                                .toMap())
                .put("cursor_stats", cursors(statistics.cursors()));
        index.stopWords().ifPresent(words -> info.put("stopwords_list", Reply.array(words, Reply.Bulk::new)));
        IndexInfo dialects = new IndexInfo();
        activity.queries()
                .forEach(count -> dialects.put("dialect_" + (dialects.entries.size() + 1), new Reply.Int(count)));
        return info.put("dialect_stats", dialects.toMap())
                .put("Index Errors", errors(statistics.failures()))
                .put(
                        "field statistics",
                        Reply.array(
                                index.fields(),
                                field -> names(field)
                                        .put(
                                                "Index Errors",
                                                errors(activity.failuresByField()
                                                        .getOrDefault(field.name(), Failures.NONE)))
                                        .toMap()))
                .put("pending_keys", new Reply.Int(statistics.pendingKeys()))
                .put("size_bytes", new Reply.Int(statistics.sizes().bytes()))
                .toMap();
    }

    private static Reply cursors(CursorCounts counts) {
        return Reply.map(
                "global_idle global_total index_capacity index_total",
                new Reply.Int(counts.ofWorker()),
                new Reply.Int(counts.ofWorker()),
                new Reply.Int(counts.capacity()),
                new Reply.Int(counts.ofIndex()));
    }

    private IndexInfo putSizes(Sizes sizes) {
        long invertedBytes = sizes.bytes() - sizes.vectorBytes();
        return put("num_docs", new Reply.Int(sizes.documents()))
                .put("max_doc_id", new Reply.Int(sizes.maxDocId()))
                .put("num_terms", new Reply.Int(sizes.terms()))
                .put("num_records", new Reply.Int(sizes.records()))
                .put("inverted_sz_mb", decimal(invertedBytes / MEGABYTE))
                .put("vector_index_sz_mb", decimal(sizes.vectorBytes() / MEGABYTE))
                .put("total_inverted_index_blocks", Reply.ZERO)
                .putAll("offset_vectors_sz_mb doc_table_size_mb sortable_values_size_mb key_table_size_mb", ZERO)
                .putAll("tag_overhead_sz_mb text_overhead_sz_mb", ZERO)
                .put("total_index_memory_sz_mb", decimal(sizes.bytes() / MEGABYTE))
                .put("geoshapes_sz_mb", ZERO)
                .put("records_per_doc_avg", average(sizes.records(), sizes.documents()))
                .put("bytes_per_record_avg", average(invertedBytes, sizes.records()))
                .put("offsets_per_term_avg", average(sizes.occurrences(), sizes.records()))
                .put("offset_bits_per_record_avg", ZERO);
    }

    private static Reply average(long sum, long count) {
        return decimal(count == 0 ? 0 : sum / (double) count);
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

    private static Reply errors(Failures failures) {
        return new IndexInfo()
                .put("indexing failures", new Reply.Int(failures.count()))
                .put("last indexing error", failures.reason().map(Reply::bulk).orElse(NONE))
                .put(
                        "last indexing error key",
                        failures.key().<Reply>map(Reply.Bulk::new).orElse(NONE))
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
