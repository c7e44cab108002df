package io.quorate.search.index;

import io.quorate.api.Bytes;
import io.quorate.redis.search.Language;
import io.quorate.redis.search.SchemaField;
import io.quorate.search.text.Stemmer;
import io.quorate.search.text.Words;
import io.quorate.search.text.Words.Word;
import java.util.List;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.BytesTermAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.IndexableFieldType;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** The words or the stems of all {@code TEXT} fields of a key, at the positions that {@link Layout} describes. */
final class TextTokens extends TokenStream {

    record Text(Column column, List<Bytes> values) {}

    /** The distance between the elements of an array, as in Redis. */
    private static final int VALUE_GAP = 100;

    /** Leaves room for the positions that Lucene reserves. */
    private static final int MAX_POSITIONS = (1 << Layout.POSITION_BITS) - 256;

    private static final IndexableFieldType WORDS = type(true);
    private static final IndexableFieldType STEMS = type(false);

    private final BytesTermAttribute term = addAttribute(BytesTermAttribute.class);
    private final PositionIncrementAttribute increment = addAttribute(PositionIncrementAttribute.class);
    private final List<Text> texts;
    private final Words words;
    private final @Nullable Stemmer stemmer;
    private int textIndex;
    private int valueIndex;
    private int offset;
    private int positionInField;
    private int lastPosition;

    private TextTokens(List<Text> texts, Words words, @Nullable Stemmer stemmer) {
        this.texts = texts;
        this.words = words;
        this.stemmer = stemmer;
    }

    static IndexableField words(List<Text> texts, Words words) {
        return new Field(Layout.WORDS, new TextTokens(texts, words, null), WORDS);
    }

    static IndexableField stems(List<Text> texts, Words words, Language language) {
        List<Text> stemmed = texts.stream()
                .filter(text -> !text.column.field().has(SchemaField.Flag.NOSTEM))
                .toList();
        return new Field(Layout.STEMS, new TextTokens(stemmed, words, new Stemmer(language)), STEMS);
    }

    /** Whether one field has positions for these values. A word and its separator take at least two bytes. */
    static boolean fits(List<Bytes> values) {
        return values.stream()
                        .mapToLong(value -> value.length() / 2 + 1 + VALUE_GAP)
                        .sum()
                <= MAX_POSITIONS;
    }

    private static IndexableFieldType type(boolean hasNorms) {
        var type = new org.apache.lucene.document.FieldType(TextField.TYPE_NOT_STORED);
        type.setOmitNorms(!hasNorms);
        type.freeze();
        return type;
    }

    @Override
    public void reset() {
        textIndex = 0;
        valueIndex = 0;
        offset = 0;
        positionInField = 0;
        lastPosition = -1;
    }

    @Override
    public boolean incrementToken() {
        while (textIndex < texts.size()) {
            Text text = texts.get(textIndex);
            Word word = words.next(text.values.get(valueIndex), offset);
            if (word == null) {
                nextValue(text);
                continue;
            }
            offset = word.end();
            int position = text.column.textNumber() << Layout.POSITION_BITS | positionInField++;
            Bytes token = stemmer == null || word.term().length() < Stemmer.MIN_INDEXED_BYTES
                    ? word.term()
                    : stemmer.stem(word.term());
            if (stemmer == null || !token.equals(word.term())) {
                clearAttributes();
                term.setBytesRef(new BytesRef(token.toArray()));
                increment.setPositionIncrement(position - lastPosition);
                lastPosition = position;
                return true;
            }
        }
        return false;
    }

    private void nextValue(Text text) {
        offset = 0;
        positionInField += VALUE_GAP - 1;
        if (++valueIndex == text.values.size()) {
            textIndex++;
            valueIndex = 0;
            positionInField = 0;
        }
    }
}
