package io.quorate.search.index;

import io.quorate.api.Bytes;
import io.quorate.core.key.LongKeys;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.redis.search.FieldType;
import io.quorate.redis.search.Language;
import io.quorate.redis.search.OptionReader;
import io.quorate.redis.search.SchemaField;
import io.quorate.search.text.Words;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.DoubleField;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FloatDocValuesField;
import org.apache.lucene.document.KnnFloatVectorField;
import org.apache.lucene.document.LatLonPoint;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Turns the values of one key into Lucene fields, and computes their fingerprint. */
final class DocumentBuilder {

    private static final double MAX_LATITUDE = 85.05112878;

    /** Sort keys that agree in this many bytes tie. */
    private static final int MAX_SORT_KEY_BYTES = 32_000;

    private final List<IndexableField> fields = new ArrayList<>();
    private final List<TextTokens.Text> texts = new ArrayList<>();
    private long fingerprint;

    DocumentBuilder(Bytes key) {
        fields.add(new StringField(Layout.KEY, new BytesRef(Layout.termOf(key).toArray()), Field.Store.NO));
        fields.add(new BinaryDocValuesField(Layout.KEY, new BytesRef(key.toArray())));
        if (LongKeys.isLong(key)) {
            fields.add(new StringField(Layout.LONG_KEY.field(), Layout.LONG_KEY.bytes(), Field.Store.NO));
        }
    }

    /** @param values null if the key lacks the field */
    void add(Column column, @Nullable List<Bytes> values) throws CommandException {
        SchemaField field = column.field();
        mix(values == null ? -1 : values.size());
        if (values == null && field.has(SchemaField.Flag.INDEXMISSING)) {
            fields.add(new StringField(Layout.MISSING, column.name(), Field.Store.NO));
        }
        boolean isIndexed = !field.has(SchemaField.Flag.NOINDEX);
        if (values == null || values.isEmpty() || (!isIndexed && !field.has(SchemaField.Flag.SORTABLE))) {
            return;
        }
        for (Bytes value : values) {
            fingerprint = value.hash(fingerprint);
        }
        if (field.type() instanceof FieldType.Numeric) {
            addNumbers(column, values);
        } else if (field.has(SchemaField.Flag.SORTABLE)) {
            Bytes key = field.has(SchemaField.Flag.UNF) ? values.getFirst() : Words.lowerCase(values.getFirst());
            fields.add(new BinaryDocValuesField(
                    column.sortName(),
                    new BytesRef(key.view(0, Math.min(key.length(), MAX_SORT_KEY_BYTES))
                            .toArray())));
        }
        if (isIndexed) {
            switch (field.type()) {
                case FieldType.Text _ -> addTexts(column, values);
                case FieldType.Tag(Bytes separator) -> values.forEach(value -> addTags(column, value, separator));
                case FieldType.Geo _ -> addPoints(column, values);
                case FieldType.Vector vector -> addVector(column, vector, values);
                case FieldType.Numeric _ -> {}
            }
        }
    }

    /** A key that has no valid score has the default of the index. */
    void addScore(double score) {
        if (Float.isFinite((float) score)) {
            mix(Double.doubleToLongBits(score));
            fields.add(new FloatDocValuesField(Layout.SCORE, (float) score));
        }
    }

    Indexed build(Words words, Language language) {
        if (!texts.isEmpty()) {
            mix(language.name().hashCode());
            fields.addAll(TextTokens.fields(texts, words, language));
        }
        return new Indexed.Fields(fingerprint, fields);
    }

    private void mix(long number) {
        fingerprint = Long.rotateLeft((fingerprint + number + 2) * 0x9E3779B97F4A7C15L, 29);
    }

    private void addNumbers(Column column, List<Bytes> values) throws CommandException {
        for (Bytes value : values) {
            double number = OptionReader.number(value);
            if (Double.isNaN(number)) {
                throw column.invalid("Invalid numeric value: '" + Errors.abbreviate(value) + "'");
            }
            fields.add(new DoubleField(column.name(), number, Field.Store.NO));
        }
    }

    private void addTexts(Column column, List<Bytes> values) throws CommandException {
        if (!TextTokens.fits(values)) {
            throw CommandException.limit("a TEXT field has more than 32 MB: shorten or delete it");
        }
        texts.add(new TextTokens.Text(column, values));
        if (column.field().has(SchemaField.Flag.INDEXEMPTY) && values.contains(Bytes.EMPTY)) {
            fields.add(new StringField(Layout.EMPTY, column.name(), Field.Store.NO));
        }
    }

    private void addTags(Column column, Bytes value, Bytes separator) {
        if (separator.isEmpty()) {
            addTag(column, value);
            return;
        }
        for (int from = 0, next; from <= value.length(); from = next + 1) {
            next = from;
            while (next < value.length() && value.at(next) != separator.at(0)) {
                next++;
            }
            addTag(column, trim(value.view(from, next)));
        }
    }

    private void addTag(Column column, Bytes tag) {
        if (!tag.isEmpty() || column.field().has(SchemaField.Flag.INDEXEMPTY)) {
            fields.add(
                    new StringField(column.name(), new BytesRef(column.tag(tag).toArray()), Field.Store.NO));
        }
    }

    private static Bytes trim(Bytes text) {
        int from = 0;
        int to = text.length();
        while (from < to && isSpace(text.at(from))) {
            from++;
        }
        while (from < to && isSpace(text.at(to - 1))) {
            to--;
        }
        return text.view(from, to);
    }

    private static boolean isSpace(byte character) {
        return character == ' ' || (character >= '\t' && character <= '\r');
    }

    /** A point is a longitude and a latitude, with a comma or a space between them. */
    private void addPoints(Column column, List<Bytes> values) throws CommandException {
        for (Bytes given : values) {
            Bytes value = trim(given);
            int split = 0;
            while (split < value.length() && value.at(split) != ',' && value.at(split) != ' ') {
                split++;
            }
            double longitude = OptionReader.number(value.view(0, split));
            double latitude =
                    OptionReader.number(trim(value.view(Math.min(split + 1, value.length()), value.length())));
            if (!(Math.abs(longitude) <= 180 && Math.abs(latitude) <= MAX_LATITUDE)) {
                throw column.invalid("Invalid geo string: '" + Errors.abbreviate(value) + "'");
            }
            fields.add(new LatLonPoint(column.name(), latitude, longitude));
        }
    }

    /** A vector that is not finite has no distance from any other, so only the other fields find its key. */
    private void addVector(Column column, FieldType.Vector type, List<Bytes> values) throws CommandException {
        if (!column.source().isMultiple()) {
            vector(column, type, values)
                    .ifPresent(vector -> fields.add(new KnnFloatVectorField(column.name(), vector)));
            return;
        }
        // A vector field of Lucene has one value, so several are doc values, and in no graph.
        ByteBuffer all = ByteBuffer.allocate(values.size() / type.dimensions() * Vectors.width(type) * Float.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN);
        FloatBuffer floats = all.asFloatBuffer();
        for (int from = 0; from < values.size(); from += type.dimensions()) {
            vector(column, type, values.subList(from, from + type.dimensions())).ifPresent(floats::put);
        }
        if (floats.position() > 0) {
            fields.add(new BinaryDocValuesField(
                    column.name(), new BytesRef(all.array(), 0, floats.position() * Float.BYTES)));
        }
    }

    private static Optional<float[]> vector(Column column, FieldType.Vector type, List<Bytes> values)
            throws CommandException {
        float[] vector =
                column.source().isPath() ? Vectors.ofNumbers(type, values) : Vectors.ofBlob(type, values.getFirst());
        if (vector.length == 0) {
            throw column.invalid("Invalid vector length");
        }
        return Optional.of(vector).filter(Vectors::isFinite);
    }
}
