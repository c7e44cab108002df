package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.redis.json.Node;
import io.quorate.redis.search.Content;
import io.quorate.redis.search.SchemaField;
import io.quorate.search.index.Column;
import io.quorate.search.index.Source;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the fields that a search returns for a match. */
final class Projection {

    /** @param source the name of a field in the schema or of a distance, a field of the hash, or a path */
    record Item(Bytes source, Bytes name) {}

    private record Output(Bytes source, Bytes name, Optional<Source> reader) {}

    private static final Bytes ROOT = Bytes.utf8("$");
    private static final Bytes KEY = Bytes.utf8("__key");
    private static final Bytes ZERO_FRACTION = Bytes.utf8(".0");

    private final Matches matches;
    private final List<Output> outputs = new ArrayList<>();
    private final boolean returnsHash;
    private final boolean needsContent;
    private final boolean returnsAllValues;

    /** @param items those of {@code RETURN}. By default: the distances, the sort field, and the whole key */
    Projection(Matches matches, Optional<List<Item>> items, Optional<Bytes> sortField, int dialect) {
        this.matches = matches;
        boolean isJson = matches.layout.definition().isJson();
        List<Bytes> distances = matches.distanceNames();
        List<Item> chosen = items.orElseGet(
                () -> Stream.of(distances, sortField.stream().toList(), isJson ? List.of(ROOT) : List.<Bytes>of())
                        .flatMap(List::stream)
                        .map(name -> new Item(name, name))
                        .toList());
        for (Item item : chosen) {
            boolean isStored = !distances.contains(item.source) && !item.source.equals(KEY);
            Optional<Source> reader = matches.layout
                    .column(item.source)
                    .map(Column::source)
                    .or(() -> isStored && (!isJson || item.source.startsWith(ROOT))
                            ? Optional.of(Source.of(item.source, isJson))
                            : Optional.empty());
            outputs.add(new Output(item.source, item.name, reader));
        }
        returnsHash = items.isEmpty() && !isJson;
        needsContent = returnsHash || outputs.stream().anyMatch(output -> output.reader.isPresent());
        returnsAllValues = dialect >= 3;
    }

    /** Whether the whole hash is returned, and has the field under its name in the schema, but not as a sort key. */
    boolean returnsAsText(Bytes name) {
        return returnsHash
                && matches.layout
                        .column(name)
                        .map(Column::field)
                        .filter(field -> field.identifier().equals(name) && !field.has(SchemaField.Flag.SORTABLE))
                        .isPresent();
    }

    /** Returns the fields by name. A field that the key lacks is left out. */
    SequencedMap<Bytes, Reply> of(Matches.Match match) throws IOException, CommandException {
        SequencedMap<Bytes, Reply> fields = new LinkedHashMap<>();
        Content content = needsContent ? matches.corpus.load(match.key()).orElse(null) : null;
        for (Output output : outputs) {
            matches.limits.step();
            Reply value = null;
            if (output.reader.isPresent()) {
                value = content == null ? null : read(output.reader.get(), content);
            } else if (match.distances().containsKey(output.source)) {
                value = match.distances().get(output.source).toReply();
            } else if (output.source.equals(KEY)) {
                value = new Reply.Bulk(match.key());
            }
            if (value != null && fields.putIfAbsent(output.name, value) == null) {
                matches.limits.hold(Limits.ITEM_BYTES + Reply.memoryBytes(value));
            }
        }
        if (returnsHash && content instanceof Content.Hash(var all)) {
            long bytes = 0;
            for (Map.Entry<Bytes, Bytes> field : all.entrySet()) {
                fields.putIfAbsent(field.getKey(), new Reply.Bulk(field.getValue()));
                bytes += 2L * Limits.ITEM_BYTES
                        + field.getKey().length()
                        + field.getValue().length();
            }
            matches.limits.hold(bytes);
        }
        return fields;
    }

    /** A part of a document is copied, so that the reply does not keep the whole in memory. */
    private @Nullable Reply read(Source source, Content content) throws IOException, CommandException {
        if (!(content instanceof Content.Json document)) {
            Bytes value = source.first(content);
            return value == null ? null : new Reply.Bulk(value);
        }
        List<Node> values = source.select(document);
        if (values.isEmpty()) {
            return null;
        }
        if (returnsAllValues) {
            return array(values);
        }
        Node first = values.getFirst();
        if (first.is(Node.Type.NULL) || first.is(Node.Type.BOOLEAN)) {
            return first.is(Node.Type.NULL) ? Reply.NULL : Reply.bulk(first.isTrue() ? "1" : "0");
        }
        Bytes text = first.content();
        int fraction = text.length() - ZERO_FRACTION.length();
        return new Reply.Bulk(
                (first.is(Node.Type.NUMBER) && text.hasAt(fraction, ZERO_FRACTION) ? text.view(0, fraction) : text)
                        .compact());
    }

    private Reply array(List<Node> values) throws IOException {
        matches.limits.hold(
                values.stream().mapToLong(value -> value.text().length()).sum());
        ByteArrayOutputStream array = new ByteArrayOutputStream();
        for (Node value : values) {
            array.write(array.size() == 0 ? '[' : ',');
            array.writeBytes(value.text().toArray());
        }
        array.write(']');
        return new Reply.Bulk(Bytes.wrap(array.toByteArray()));
    }
}
