package io.quorate.search.index;

import io.quorate.api.Bytes;
import io.quorate.redis.search.Language;
import io.quorate.redis.search.SchemaField;
import io.quorate.search.text.Chinese;
import io.quorate.search.text.Stemmer;
import io.quorate.search.text.Words;
import io.quorate.search.text.Words.Word;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.BytesTermAttribute;
import org.apache.lucene.analysis.tokenattributes.PayloadAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.IndexableFieldType;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** The terms of all {@code TEXT} fields of a key for one Lucene field, at the positions that {@link Layout} describes. */
final class TextTokens extends TokenStream {
    record Text(Column column, List<Bytes> values) {}

    private enum Kind {
        WORDS,
        STEMS,
        JOINED
    }

    /** The distance between the elements of an array, as in Redis. */
    private static final int VALUE_GAP = 100;

    /** Leaves room for the positions that Lucene reserves. */
    private static final int MAX_POSITIONS = (1 << Layout.POSITION_BITS) - 256;

    private static final IndexableFieldType WITH_NORMS = type(true);
    private static final IndexableFieldType WITHOUT_NORMS = type(false);

    private final BytesTermAttribute term = addAttribute(BytesTermAttribute.class);
    private final PositionIncrementAttribute increment = addAttribute(PositionIncrementAttribute.class);
    private final PayloadAttribute payload = addAttribute(PayloadAttribute.class);
    private final Kind kind;
    private final List<Text> texts;
    private final Words words;
    private final boolean isChinese;
    private final Stemmer stemmer;
    private int textIndex;
    private int valueIndex;
    private @Nullable Word previous;

    /** The pair of ideographs that shares the position of the last term. */
    private @Nullable Bytes pair;

    private int positionInField;
    private int lastPosition;

    private TextTokens(Kind kind, List<Text> texts, Words words, Language language, Stemmer stemmer) {
        this.kind = kind;
        this.texts = texts;
        this.words = words;
        this.isChinese = language == Language.CHINESE;
        this.stemmer = stemmer;
    }

    static List<IndexableField> fields(List<Text> texts, Words words, Language language) {
        List<Text> stemmed = texts.stream()
                .filter(text -> !text.column.field().has(SchemaField.Flag.NOSTEM))
                .toList();
        List<Text> broken = texts.stream()
                .filter(text -> text.values.stream().anyMatch(TextTokens::hasLineBreak))
                .toList();
        Stemmer stemmer = new Stemmer(language);
        return List.of(
                new Field(Layout.WORDS, new TextTokens(Kind.WORDS, texts, words, language, stemmer), WITH_NORMS),
                new Field(Layout.STEMS, new TextTokens(Kind.STEMS, stemmed, words, language, stemmer), WITHOUT_NORMS),
                new Field(Layout.JOINED, new TextTokens(Kind.JOINED, broken, words, language, stemmer), WITHOUT_NORMS));
    }

    private static boolean hasLineBreak(Bytes value) {
        return IntStream.range(0, value.length()).anyMatch(at -> value.at(at) == '\n' || value.at(at) == '\r');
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
        previous = null;
        pair = null;
        positionInField = 0;
        lastPosition = -1;
    }

    @Override
    public boolean incrementToken() {
        if (pair != null) {
            emit(pair, lastPosition);
            pair = null;
            return true;
        }
        while (textIndex < texts.size()) {
            Text text = texts.get(textIndex);
            Bytes value = text.values.get(valueIndex);
            Word word = Words.next(value, previous == null ? 0 : previous.end(), isChinese);
            if (word == null) {
                nextValue(text);
            } else if (accept(value, word, text.column.textNumber() << Layout.POSITION_BITS | positionInField)) {
                return true;
            }
        }
        return false;
    }

    /** Moves past a word, and returns whether it has yielded a term. */
    private boolean accept(Bytes value, Word word, int position) {
        pair = isChinese && kind == Kind.WORDS ? Chinese.pair(value, previous, word) : null;
        boolean isSkipped = !take(word);
        if (kind == Kind.JOINED) {
            return join(value, word, position);
        }
        if (isSkipped || (kind == Kind.STEMS && word.term().length() < Stemmer.MIN_INDEXED_BYTES)) {
            return false;
        }
        Bytes token = kind == Kind.STEMS ? stemmer.stem(word.term()) : word.term();
        if (kind == Kind.STEMS && token.equals(word.term())) {
            return false;
        }
        emit(token, position);
        return true;
    }

    /** Returns whether the word has a position. */
    private boolean take(Word word) {
        previous = word;
        boolean hasPosition = !words.isSkipped(word, isChinese);
        positionInField += hasPosition ? 1 : 0;
        return hasPosition;
    }

    /** Takes the words that follow after nothing but line breaks, if there are any, and yields them as one. */
    private boolean join(Bytes value, Word first, int position) {
        Word last = first;
        while (last.end() < value.length() && value.at(last.end()) != ' ' && !isIdeograph(last)) {
            Word next = Words.next(value, last.end(), isChinese);
            if (next == null || isIdeograph(next) || !Words.areAdjacent(value, last, next)) {
                break;
            }
            take(next);
            last = next;
        }
        if (last.start() == first.start()) {
            return false;
        }
        emit(Words.normalize(value.view(first.start(), last.end())), position);
        int span = positionInField - (position & ((1 << Layout.POSITION_BITS) - 1));
        payload.setPayload(
                new BytesRef(ByteBuffer.allocate(Integer.BYTES).putInt(span).array()));
        return true;
    }

    private boolean isIdeograph(Word word) {
        return isChinese && Chinese.isIdeograph(word);
    }

    private void emit(Bytes token, int position) {
        clearAttributes();
        term.setBytesRef(new BytesRef(token.toArray()));
        increment.setPositionIncrement(position - lastPosition);
        lastPosition = position;
    }

    private void nextValue(Text text) {
        previous = null;
        positionInField += VALUE_GAP - 1;
        if (++valueIndex == text.values.size()) {
            textIndex++;
            valueIndex = 0;
            positionInField = 0;
        }
    }
}
