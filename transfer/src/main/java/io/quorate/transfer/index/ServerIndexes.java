package io.quorate.transfer.index;

import static io.quorate.transfer.redis.Resp.bytes;
import static io.quorate.transfer.redis.Resp.list;
import static io.quorate.transfer.redis.Resp.text;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.redis.search.IndexCommands;
import io.quorate.transfer.rdb.SearchModule;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Reads the indexes of a running server. Quorate lists its commands, and for Redis they are derived from {@code FT.INFO}. */
public final class ServerIndexes {
    /** The members of {@code index_definition} that have one value, and their options. */
    private static final Map<String, String> OPTIONS = Map.ofEntries(
            Map.entry("key_type", "ON"),
            Map.entry("filter", "FILTER"),
            Map.entry("default_language", "LANGUAGE"),
            Map.entry("language_field", "LANGUAGE_FIELD"),
            Map.entry("default_score", "SCORE"),
            Map.entry("score_field", "SCORE_FIELD"),
            Map.entry("payload_field", "PAYLOAD_FIELD"));

    private static final Map<String, String> VECTOR_OPTIONS = Map.ofEntries(
            Map.entry("data_type", "TYPE"),
            Map.entry("dim", "DIM"),
            Map.entry("distance_metric", "DISTANCE_METRIC"),
            Map.entry("M", "M"),
            Map.entry("ef_construction", "EF_CONSTRUCTION"),
            Map.entry("ef_runtime", "EF_RUNTIME"));

    private ServerIndexes() {}

    public static boolean isQuorate(RespClient server) {
        return !server.info("quorate_partitions").isEmpty();
    }

    /** Whether a server can have indexes in a database. Redis lists those of database 0 in every other. */
    public static boolean canExist(RespClient server, int database) {
        return database == 0
                || isQuorate(server)
                || !server.info("valkey_version").isEmpty();
    }

    /** Returns the databases of Quorate that have indexes, which INFO omits if they have no keys.  */
    public static List<Integer> databases(RespClient quorate) throws IOException {
        return quorate.inEach(IntStream.range(0, Database.COUNT).boxed().toList(), "FT._LIST").entrySet().stream()
                .filter(listed -> !list(listed.getValue()).isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the indexes of the selected database; none if the server has no search. */
    public static IndexCatalog read(RespClient server, Consumer<String> warnings)
            throws IOException, CommandFailedException {
        IndexCatalog catalog = IndexCatalog.empty();
        Reply listed = server.attempt("FT._LIST", isQuorate(server) ? List.of(IndexCommands.WITH_COMMANDS) : List.of());
        // Redis replies that a command is unknown before it checks the permission.
        IndexCopier.error(server, listed)
                .filter(error -> error.startsWith("NOPERM"))
                .ifPresent(_ -> warnings.accept(
                        "Warning: any search indexes are left out, because the user may not run FT._LIST."));
        for (Reply each : list(listed)) {
            if (each instanceof Reply.Array command) {
                catalog.add(new Arguments(Resp.command(command)));
                continue;
            }
            Reply info = server.attempt("FT.INFO", each);
            Optional<String> error = IndexCopier.error(server, info);
            if (error.isPresent()) {
                warnings.accept(IndexCopier.warning(new Arguments(Resp.command("FT.CREATE", each)), error.get()));
            } else {
                catalog.add(create(bytes(each), Resp.members(info)));
            }
        }
        return catalog;
    }

    /** What is unknown stays in the command, so that the parser names it. */
    static Arguments create(Bytes name, Map<String, Reply> info) {
        List<Bytes> words = Resp.command("FT.CREATE", name, list(info.get("index_options")));
        Resp.members(info.get("index_definition")).forEach((member, value) -> {
            if (member.equals("prefixes")) {
                words.addAll(Resp.command("PREFIX", list(value).size(), value));
            } else if (OPTIONS.containsKey(member) && !text(value).equals(SearchModule.DEFAULT_PAYLOAD_FIELD)) {
                words.addAll(Resp.command(OPTIONS.get(member), value));
            }
        });
        if (info.get("stopwords_list") instanceof Reply.Array(List<Reply> stopWords)) {
            words.addAll(Resp.command("STOPWORDS", stopWords.size(), stopWords));
        }
        words.add(bytes("SCHEMA"));
        list(info.get("attributes")).forEach(attribute -> words.addAll(field(list(attribute))));
        return new Arguments(words);
    }

    /** An attribute has pairs of names and values, and then flags. */
    private static List<Bytes> field(List<?> attribute) {
        List<Bytes> words = new ArrayList<>();
        List<Bytes> vector = new ArrayList<>();
        for (Iterator<?> items = attribute.iterator(); items.hasNext(); ) {
            String member = text(items.next());
            boolean isPair = !member.matches("(?!M$|WEIGHT|SEPARATOR)[A-Z]+") && items.hasNext();
            Bytes value = isPair ? bytes(items.next()) : Bytes.EMPTY;
            if (VECTOR_OPTIONS.containsKey(member)) {
                vector.addAll(Resp.command(VECTOR_OPTIONS.get(member), value));
            } else if (!isPair || !value.isEmpty()) {
                words.addAll(
                        switch (member) {
                            case "identifier", "type", "algorithm" -> List.of(value);
                            case "attribute" -> Resp.command("AS", value);
                            default -> Resp.command(member, isPair ? value : List.of());
                        });
            }
        }
        if (!vector.isEmpty()) {
            // They follow the identifier, AS, the name, VECTOR and the algorithm.
            words.addAll(Math.min(5, words.size()), Resp.command(vector.size(), vector));
        }
        return words;
    }
}
