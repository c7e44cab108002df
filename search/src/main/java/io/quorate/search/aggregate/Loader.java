package io.quorate.search.aggregate;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.expression.Value;
import io.quorate.redis.json.Node;
import io.quorate.redis.search.Content;
import io.quorate.redis.search.FieldType;
import io.quorate.redis.search.SchemaField;
import io.quorate.search.index.Corpus;
import io.quorate.search.index.Source;
import io.quorate.search.text.Words;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Fills the rows of documents. It reads a key once, and only if a field of it is needed. */
final class Loader {
    private static final Bytes KEY = Bytes.utf8("__key");

    private record Field(Source source, boolean isNumeric, boolean isLowerCase, int slot, int shownSlot) {}

    private final Corpus corpus;
    private final boolean loadsAll;
    /** Whether a reply shows all values of a path as a JSON array. The steps still use the first. */
    final boolean showsArrays;

    private final Budget budget;
    private final Budget.Scratch scratch;
    private final List<Field> fields = new ArrayList<>();
    private final List<Integer> keySlots = new ArrayList<>();

    Loader(Corpus corpus, boolean loadsAll, int dialect, Budget budget) {
        this.corpus = corpus;
        this.loadsAll = loadsAll;
        this.showsArrays = dialect >= 3 && corpus.definition().isJson();
        this.budget = budget;
        this.scratch = budget.new Scratch();
    }

    /** Whether a step may use a field that {@code LOAD} does not name. */
    boolean offers(Bytes name, boolean mustBeSortable) {
        return loadsAll
                || corpus.definition()
                        .field(name)
                        .filter(field -> !mustBeSortable || field.has(SchemaField.Flag.SORTABLE))
                        .isPresent();
    }

    /**
     * @param identifier {@code __key}, a name in the schema, a field of a hash, or a path
     * @param isImplicit whether Redis would take a {@code SORTABLE} field from the index, where it is in lower case
     */
    void add(Bytes identifier, boolean isImplicit, int slot, int shownSlot) {
        if (identifier.equals(KEY)) {
            keySlots.addAll(List.of(slot, shownSlot));
            return;
        }
        boolean isJson = corpus.definition().isJson();
        Optional<SchemaField> known = corpus.definition().field(identifier);
        boolean isNormalized = known.filter(
                        field -> field.has(SchemaField.Flag.SORTABLE) && !field.has(SchemaField.Flag.UNF))
                .isPresent();
        fields.add(new Field(
                Source.of(known.map(SchemaField::identifier).orElse(identifier), isJson),
                known.filter(field -> field.type() instanceof FieldType.Numeric).isPresent(),
                isNormalized && isImplicit && !loadsAll,
                slot,
                shownSlot));
    }

    void fill(Row row, Bytes key) throws CommandException {
        for (int slot : keySlots) {
            row.put(slot, new Value.Text(key));
        }
        Content content =
                fields.isEmpty() && !loadsAll ? null : corpus.load(key).orElse(null);
        if (loadsAll && content instanceof Content.Hash hash) {
            row.putFields(hash.fields());
        }
        long bytes = 0;
        for (Field field : fields) {
            budget.checkTime();
            switch (content) {
                case Content.Hash hash -> fill(row, field, field.source().first(hash));
                case Content.Json document -> fill(row, field, field.source().select(document));
                case null -> {}
            }
            bytes += row.at(field.slot()).memoryBytes()
                    + (showsArrays ? row.at(field.shownSlot()).memoryBytes() : 0);
            scratch.use(bytes);
        }
    }

    private static void fill(Row row, Field field, @Nullable Bytes text) {
        if (text != null) {
            row.put(
                    field.slot(),
                    field.isNumeric()
                            ? number(text)
                            : new Value.Text(field.isLowerCase() ? Words.lowerCase(text) : text.compact()));
        }
    }

    private void fill(Row row, Field field, List<Node> selected) throws CommandException {
        if (selected.isEmpty()) {
            return;
        }
        row.put(field.slot(), valueOf(selected.getFirst()));
        if (showsArrays) {
            ByteArrayOutputStream array = new ByteArrayOutputStream();
            for (Node value : selected) {
                scratch.use(2L * array.size());
                array.write(array.size() == 0 ? '[' : ',');
                array.writeBytes(value.text().toArray());
            }
            array.write(']');
            row.put(field.shownSlot(), new Value.Text(Bytes.wrap(array.toByteArray())));
        }
    }

    /** An array or an object is its JSON text. A string is compacted, so that a row does not retain its document. */
    private static Value valueOf(Node value) throws CommandException {
        if (value.is(Node.Type.NULL)) {
            return Value.NULL;
        }
        if (value.is(Node.Type.BOOLEAN)) {
            return Value.of(value.isTrue());
        }
        return value.is(Node.Type.NUMBER)
                ? number(value.text())
                : new Value.Text(value.content().compact());
    }

    private static Value number(Bytes text) {
        return new Value.Numeric(new Value.Text(text).toNumber().orElse(Double.NaN));
    }
}
