package io.quorate.transfer.rdb;

import static io.quorate.redis.rdb.RdbException.require;
import static io.quorate.transfer.redis.Resp.command;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Errors;
import io.quorate.platform.text.Printable;
import io.quorate.redis.rdb.RdbException;
import io.quorate.redis.rdb.RdbInput;
import io.quorate.redis.rdb.ValueReader;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.key.Item;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The auxiliary data in which RediSearch saves the definitions of its indexes, as a series of tagged items. It has no lengths, so
 * nothing can be read after an item that is not understood.
 */
public final class SearchModule {
    /** Releases before 2.4 report this for an index without a {@code PAYLOAD_FIELD}. */
    public static final String DEFAULT_PAYLOAD_FIELD = "__payload";

    /** The name {@code ft_index0} as the high bits of a module ID, whose low bits are the version of the encoding. */
    static final long ID = 0x7EDFE29DD7B1D000L;

    private static final int VERSION_BITS = 0x3FF;

    /** The encodings of RediSearch 2.0, 2.2 (paths), 2.4 (the size of a vector), 8.0 (INDEXALL), and the last that is known. */
    private static final int FIRST = 17;

    private static final int WITH_PATHS = 18;
    private static final int WITH_VECTOR_BYTES = 20;
    private static final int WITH_INDEX_ALL = 24;
    private static final int LAST = 27;

    /** A thousand indexes of a hundred fields have fewer. Further items are skipped. */
    private static final int MAX_ITEMS = 1 << 20;

    private static final int STOP_WORDS = 0x08;
    private static final int SYNONYMS = 0x100;
    private static final int TEMPORARY = 0x200;

    /** The default of Redis. It is left out, so that Quorate's applies, as it would to the original command. */
    private static final long DEFAULT_EF_RUNTIME = 10;

    /** The flags of an index for the features that it has, and of a field for its options; the position is the bit. */
    private static final List<String> FEATURES = words("NOOFFSETS NOFIELDS - - NOFREQS - NOHL");

    private static final List<String> FIELD_FLAGS =
            words("- NOSTEM NOINDEX PHONETIC - - WITHSUFFIXTRIE - INDEXEMPTY INDEXMISSING");
    private static final int SORTABLE = 0x01;
    private static final int UNF = 0x20;
    private static final List<String> TYPES = words("TEXT NUMERIC GEO TAG VECTOR GEOSHAPE");
    private static final List<String> ALGORITHMS = words("FLAT HNSW - SVS-VAMANA");
    private static final List<String> ELEMENTS = words("FLOAT32 FLOAT64 BFLOAT16 FLOAT16 INT8 UINT8");
    private static final List<String> METRICS = words("L2 IP COSINE");
    private static final List<String> LANGUAGES =
            words("english arabic basque catalan chinese danish dutch finnish french german greek hindi"
                    + " hungarian italian indonesian irish lithuanian nepali norwegian portuguese romanian russian spanish swedish tamil turkish"
                    + " armenian serbian yiddish");

    private final int version;

    /** Each is a Long, a Double or Bytes. */
    private final Deque<Object> items = new ArrayDeque<>();

    private final IndexCatalog catalog = IndexCatalog.empty();
    private final List<String> warnings = new ArrayList<>();

    private SearchModule(int version) {
        this.version = version;
    }

    static boolean hasId(long id) {
        return (id & ~VERSION_BITS) == ID;
    }

    /** Reads the auxiliary data that follows the module's ID. Returns empty if it has no indexes. */
    static Optional<Item> read(long id, RdbInput in) {
        SearchModule module = new SearchModule((int) (id & VERSION_BITS));
        for (int tag = in.unsignedByte(); tag != 0; tag = in.unsignedByte()) {
            module.items.add(
                    switch (tag) {
                        case 1, 2 -> in.number();
                        case 3 -> in.bytes(Float.BYTES);
                        case 4 -> Double.longBitsToDouble(in.littleEndian(Long.BYTES));
                        case 5 -> in.string();
                        default -> throw RdbException.corrupt("the data of a module is invalid");
                    });
            if (module.items.size() == MAX_ITEMS) {
                ValueReader.skipModuleData(in);
                break;
            }
        }
        return module.items.isEmpty() ? Optional.empty() : module.indexes();
    }

    private Optional<Item> indexes() {
        // The first item says whether the data precedes the keys.
        items.remove();
        long left = items.peek() instanceof Long ? number() : 0;
        String current = "";
        try {
            for (; left > 0; left--) {
                current = "";
                Bytes name = text();
                current = ", among them '" + Errors.abbreviate(name) + "'";
                require(version >= FIRST && version <= LAST, "");
                index(name);
            }
        } catch (RdbException unknown) {
            warnings.add(Printable.of("Warning: " + Long.toUnsignedString(left)
                    + " of the search indexes are not copied" + current + ", because their encoding (version " + version
                    + ") is not supported. FT._LIST in Redis names them."));
        }
        return catalog.definitions().isEmpty() && warnings.isEmpty()
                ? Optional.empty()
                : Optional.of(new Item.Indexes(0, catalog, warnings));
    }

    private void index(Bytes name) {
        long flags = number();
        List<Bytes> schema = new ArrayList<>();
        repeat(() -> schema.addAll(field()));
        List<Bytes> create = command("FT.CREATE", name, "ON", text(), "PREFIX", counted(this::text));
        for (String option : words("FILTER LANGUAGE_FIELD SCORE_FIELD PAYLOAD_FIELD")) {
            Optional<Bytes> value = number() == 0 ? Optional.empty() : Optional.of(text());
            value.filter(given -> !given.equals(Bytes.utf8(DEFAULT_PAYLOAD_FIELD)))
                    .ifPresent(given -> create.addAll(command(option, given)));
        }
        create.addAll(
                command("SCORE", next(Double.class), "LANGUAGE", name(LANGUAGES, number()), set(FEATURES, ~flags)));
        if (version >= WITH_INDEX_ALL) {
            number();
        }
        if ((flags & STOP_WORDS) != 0) {
            create.addAll(command("STOPWORDS", counted(() -> next(Bytes.class))));
        }
        if ((flags & SYNONYMS) != 0) {
            repeat(() -> command(text(), counted(this::text)));
            warnings.add(Printable.of(
                    "Warning: the synonyms of the search index '" + Errors.abbreviate(name) + "' are not copied."));
        }
        long timeout = number();
        List<Bytes> aliases = counted(this::text);
        catalog.add(new Arguments(command(
                create, (flags & TEMPORARY) == 0 ? List.of() : List.of("TEMPORARY", timeout), "SCHEMA", schema)));
        aliases.stream().skip(1).forEach(alias -> catalog.aliases().put(alias, name));
    }

    private List<Bytes> field() {
        Bytes name = text();
        Bytes path = version >= WITH_PATHS && number() == 1 ? text() : name;
        String type = name(TYPES, Long.numberOfTrailingZeros(number()));
        long flags = number();
        // The position among the sortable fields.
        number();
        List<?> options = switch (type) {
            case "TEXT" -> {
                number();
                yield List.of("WEIGHT", next(Double.class));
            }
            case "TAG" -> {
                List<String> sensitivity = set(List.of("CASESENSITIVE"), number());
                Bytes separator = text();
                yield command(separator.isEmpty() ? List.of() : List.of("SEPARATOR", separator), sensitivity);
            }
            case "VECTOR" -> vector();
            default -> List.of();
        };
        // Whatever follows a field begins with a string.
        while (items.peek() instanceof Number) {
            items.remove();
        }
        List<String> sorting =
                (flags & SORTABLE) == 0 ? List.of() : words((flags & UNF) == 0 ? "SORTABLE" : "SORTABLE UNF");
        return command(path, "AS", name, type, options, set(FIELD_FLAGS, flags), sorting);
    }

    private List<Bytes> vector() {
        if (version >= WITH_VECTOR_BYTES) {
            number();
        }
        String algorithm = name(ALGORITHMS, number());
        if (algorithm.equals("-")) {
            // A tiered index has the actual algorithm, and a threshold.
            algorithm = name(ALGORITHMS, number());
            number();
        }
        List<Bytes> options =
                command("TYPE", name(ELEMENTS, number()), "DIM", number(), "DISTANCE_METRIC", name(METRICS, number()));
        // Releases differ in the integers that precede those of the graph.
        Deque<Long> rest = new ArrayDeque<>();
        while (items.peek() instanceof Long) {
            rest.push(number());
        }
        if (algorithm.equals("HNSW")) {
            require(rest.size() >= 3, "");
            long efRuntime = rest.pop();
            options.addAll(command(
                    "EF_CONSTRUCTION",
                    rest.pop(),
                    "M",
                    rest.pop(),
                    efRuntime == DEFAULT_EF_RUNTIME ? List.of() : List.of("EF_RUNTIME", efRuntime)));
        }
        return command(algorithm, options.size(), options);
    }

    /** Returns a count, followed by that many strings. */
    private List<Bytes> counted(Supplier<Bytes> string) {
        List<Bytes> strings = new ArrayList<>();
        repeat(() -> strings.add(string.get()));
        return command(strings.size(), strings);
    }

    private void repeat(Runnable item) {
        for (long left = number(); left != 0; left--) {
            item.run();
        }
    }

    private <T> T next(Class<T> type) {
        require(type.isInstance(items.peek()), "");
        return type.cast(items.remove());
    }

    private long number() {
        return next(Long.class);
    }

    /** Reads a string of C, without its final zero. */
    private Bytes text() {
        Bytes string = next(Bytes.class);
        return string.isEmpty() || string.at(string.length() - 1) != 0 ? string : string.slice(0, string.length() - 1);
    }

    /** An unknown constant gets a name that {@code FT.CREATE} refuses. */
    private static String name(List<String> names, long constant) {
        return constant >= 0 && constant < names.size() ? names.get((int) constant) : "unknown";
    }

    private static List<String> set(List<String> names, long bits) {
        return IntStream.range(0, names.size())
                .filter(bit -> (bits >> bit & 1) == 1)
                .mapToObj(names::get)
                .filter(name -> !name.equals("-"))
                .toList();
    }

    private static List<String> words(String text) {
        return List.of(text.split(" "));
    }
}
