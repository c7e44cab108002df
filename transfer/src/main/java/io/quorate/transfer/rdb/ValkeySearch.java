package io.quorate.transfer.rdb;

import static io.quorate.redis.rdb.RdbException.require;
import static io.quorate.transfer.redis.Resp.command;

import io.quorate.api.Bytes;
import io.quorate.core.collection.ByteUnpacker;
import io.quorate.core.redis.Arguments;
import io.quorate.redis.rdb.RdbException;
import io.quorate.redis.rdb.RdbInput;
import io.quorate.redis.rdb.ValueReader;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.key.Item;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The auxiliary data in which valkey-search saves its indexes. Each is a section in Protocol Buffers, as {@code rdb_section.proto}
 * and {@code index_schema.proto} define it, followed by contents that Quorate rebuilds.
 */
final class ValkeySearch {
    static final String MODULE = "Vk-Search";

    private static final String INVALID = "the indexes of valkey-search have an unknown encoding";

    private static final int UNSIGNED = 2;
    private static final int STRING = 5;

    private static final List<String> METRICS = List.of("L2", "IP", "COSINE");
    private static final List<String> ELEMENTS = List.of("FLOAT32", "FLOAT16", "BFLOAT16");
    private static final List<String> LANGUAGES =
            List.of("english french german spanish italian portuguese russian swedish turkish dutch indonesian arabic"
                    .split(" "));

    /** The default of Valkey. It is left out, so that Quorate's applies, as it would to the original command. */
    private static final long DEFAULT_EF_RUNTIME = 10;

    /** The fields of a message by their numbers. Each value is a Long or Bytes. */
    private record Message(Map<Long, List<Object>> fields) {
        static Message of(Bytes encoded) {
            Map<Long, List<Object>> fields = new HashMap<>();
            for (ByteUnpacker from = new ByteUnpacker(encoded); from.hasRemaining(); ) {
                long tag = from.varint();
                Object value = switch ((int) tag & 7) {
                    case 0 -> from.varint();
                    case 1 -> Long.reverseBytes(from.bigEndian(Long.BYTES));
                    case 2 -> from.string();
                    case 5 -> (long) Integer.reverseBytes((int) from.bigEndian(Integer.BYTES));
                    default -> throw invalid();
                };
                fields.computeIfAbsent(tag >>> 3, _ -> new ArrayList<>()).add(value);
            }
            return new Message(fields);
        }

        boolean has(long field) {
            return fields.containsKey(field);
        }

        long number(long field) {
            return all(field, Long.class).stream().findFirst().orElse(0L);
        }

        Bytes text(long field) {
            return all(field, Bytes.class).stream().findFirst().orElse(Bytes.EMPTY);
        }

        Message message(long field) {
            return of(text(field));
        }

        <T> List<T> all(long field, Class<T> type) {
            return fields.getOrDefault(field, List.of()).stream()
                    .filter(type::isInstance)
                    .map(type::cast)
                    .toList();
        }

        /** Returns an option with the value of a field, if that is present. */
        List<Bytes> option(String name, long field) {
            return has(field) ? command(name, fields.getOrDefault(field, List.of())) : List.of();
        }

        List<String> flag(String name, long field) {
            return number(field) == 0 ? List.of() : List.of(name);
        }

        /** An unknown constant gets a name that {@code FT.CREATE} refuses. */
        String constant(List<String> names, long field) {
            long index = Math.max(0, number(field) - 1);
            return index < names.size() ? names.get((int) index) : "unknown";
        }
    }

    private ValkeySearch() {}

    /** Reads the auxiliary data that follows the module's ID, and returns the indexes of each database. */
    static List<Item> read(RdbInput in) {
        Map<Integer, IndexCatalog> catalogs = new TreeMap<>();
        // Whether the data precedes the keys, and the release that is needed.
        number(in);
        number(in);
        try {
            for (long sections = number(in); sections > 0; sections--) {
                Message section = Message.of(string(in).string());
                if (section.has(3)) {
                    Message schema = section.message(3);
                    catalogs.computeIfAbsent(Math.toIntExact(schema.number(8)), _ -> IndexCatalog.empty())
                            .add(create(schema));
                }
                skipContents(in, section.number(2));
            }
        } catch (IndexOutOfBoundsException | ArithmeticException malformed) {
            throw invalid();
        }
        ValueReader.skipModuleData(in);
        return catalogs.entrySet().stream()
                .<Item>map(each -> new Item.Indexes(each.getKey(), each.getValue(), List.of()))
                .toList();
    }

    /** A content is a header, and chunks up to an empty one. */
    private static void skipContents(RdbInput in, long count) {
        for (long content = 0; content < count; content++) {
            string(in).skipString();
            long length;
            do {
                length = string(in).skipString();
            } while (length > 0);
        }
    }

    private static Arguments create(Message schema) {
        List<Bytes> prefixes = schema.all(2, Bytes.class);
        List<Message> attributes =
                schema.all(6, Bytes.class).stream().map(Message::of).toList();
        boolean hasText = attributes.stream().anyMatch(each -> each.message(3).has(4));
        List<Bytes> stopWords = schema.all(11, Bytes.class);
        List<Bytes> words = command(
                "FT.CREATE",
                schema.text(1),
                "ON",
                schema.number(3) == 2 ? "JSON" : "HASH",
                prefixes.isEmpty() ? List.of() : command("PREFIX", prefixes.size(), prefixes),
                schema.option("FILTER", 15),
                schema.option("SCORE_FIELD", 14),
                schema.number(5) == 0 ? List.of() : List.of("SCORE", Float.intBitsToFloat((int) schema.number(5))),
                hasText
                        ? command("LANGUAGE", schema.constant(LANGUAGES, 4), "STOPWORDS", stopWords.size(), stopWords)
                        : List.of(),
                "SCHEMA");
        attributes.forEach(each -> words.addAll(command(
                each.text(2),
                each.option("AS", 1),
                type(each.message(3)),
                each.flag("SORTABLE", 4),
                each.flag("UNF", 5))));
        return new Arguments(words);
    }

    private static List<Bytes> type(Message index) {
        if (index.has(1)) {
            return vector(index.message(1));
        } else if (index.has(3)) {
            return command(
                    "TAG",
                    index.message(3).option("SEPARATOR", 1),
                    index.message(3).flag("CASESENSITIVE", 2));
        } else if (index.has(4)) {
            Message text = index.message(4);
            return command(
                    "TEXT",
                    text.flag("NOSTEM", 2),
                    text.has(3) ? List.of("WEIGHT", Double.longBitsToDouble(text.number(3))) : List.of(),
                    text.flag("WITHSUFFIXTRIE", 1));
        }
        return command(index.has(2) ? "NUMERIC" : "unknown");
    }

    private static List<Bytes> vector(Message vector) {
        Message graph = vector.message(6);
        List<Bytes> options = command(
                "TYPE",
                vector.constant(ELEMENTS, 4),
                "DIM",
                vector.number(1),
                "DISTANCE_METRIC",
                vector.constant(METRICS, 3),
                graph.option("M", 1),
                graph.option("EF_CONSTRUCTION", 2),
                graph.number(3) == DEFAULT_EF_RUNTIME ? List.of() : graph.option("EF_RUNTIME", 3));
        return command("VECTOR", vector.has(6) ? "HNSW" : vector.has(7) ? "FLAT" : "unknown", options.size(), options);
    }

    private static long number(RdbInput in) {
        require(in.unsignedByte() == UNSIGNED, INVALID);
        return in.number();
    }

    private static RdbInput string(RdbInput in) {
        require(in.unsignedByte() == STRING, INVALID);
        return in;
    }

    private static RdbException invalid() {
        return RdbException.corrupt(INVALID);
    }
}
