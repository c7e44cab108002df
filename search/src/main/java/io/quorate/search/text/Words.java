package io.quorate.search.text;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.core.collection.BytePacker;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Splits text into lower-case words at the punctuation of Redis and at line breaks, and knows the stop words. Thread-safe. */
public final class Words {

    /** A word, and the range of the text that it came from. */
    public record Word(Bytes term, int start, int end) {}

    /** A longer term ends in a digest of the whole, because Lucene limits the length of terms. */
    private static final int MAX_TERM_BYTES = 4_096;

    private static final boolean[] IS_SEPARATOR = new boolean[256];

    private static final List<Bytes> DEFAULT_STOP_WORDS = Stream.of(
                    ("a an and are as at be but by for if in into is it no not of on or such that the their then there"
                                    + " these they this to was will with")
                            .split(" ", -1))
            .map(Bytes::utf8)
            .toList();

    static {
        " \t\n\r!\"#$%&'()*+,-./:;<=>?@[]^`{|}~".chars().forEach(separator -> IS_SEPARATOR[separator] = true);
    }

    private final Set<Bytes> stopWords;

    /** @param stopWords empty for the default list */
    public Words(Optional<List<Bytes>> stopWords) {
        this.stopWords = stopWords.orElse(DEFAULT_STOP_WORDS).stream()
                .map(Words::lowerCase)
                .collect(Collectors.toSet());
    }

    /** Whether a word of a text takes no position. An ideograph always does, because it can be a part of any word. */
    public boolean isSkipped(Word word, boolean isChinese) {
        return isStopWord(word.term()) && !(isChinese && Chinese.isIdeograph(word));
    }

    public boolean isStopWord(Bytes lowerCase) {
        return stopWords.contains(lowerCase);
    }

    /**
     * Returns the first word from a position on, even a stop word; null if there is none. A backslash makes the next character a
     * part of the word.
     */
    public static @Nullable Word next(Bytes text, int from, boolean isChinese) {
        for (int start = from, end; start < text.length(); start = end) {
            end = start;
            while (end < text.length()
                    && !IS_SEPARATOR[text.at(end) & 0xFF]
                    && !(isChinese && Chinese.boundaryBytes(text, end) > 0)) {
                end = Math.min(text.length(), end + (text.at(end) == '\\' ? 2 : 1));
            }
            boolean isWord = end > start || (isChinese && Chinese.isIdeograph(text, start));
            if (end == start) {
                end += isChinese ? Math.max(1, Chinese.boundaryBytes(text, start)) : 1;
            }
            Bytes term = isWord ? normalize(text.view(start, end)) : Bytes.EMPTY;
            if (!term.isEmpty()) {
                return new Word(term, start, end);
            }
        }
        return null;
    }

    /** Whether at most line breaks and other control characters, which Redis removes, stand between two words. */
    public static boolean areAdjacent(Bytes text, Word first, Word second) {
        for (int at = first.end(); at < second.start(); at++) {
            if (text.at(at) == '\t' || !isControl(text.at(at))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isControl(byte character) {
        return (character >= 0 && character < ' ') || character == 0x7F;
    }

    /** Removes escapes and control characters, and converts to lower case. */
    public static Bytes normalize(Bytes word) {
        return normalize(word, true);
    }

    public static Bytes normalize(Bytes word, boolean hasEscapes) {
        byte[] kept = new byte[word.length()];
        int length = 0;
        boolean isEscaped = false;
        for (int at = 0; at < word.length(); at++) {
            byte next = word.at(at);
            isEscaped = hasEscapes && next == '\\' && !isEscaped;
            if (!isEscaped && !isControl(next)) {
                kept[length++] = next;
            }
        }
        return bounded(lowerCase(Bytes.wrap(kept, 0, length)));
    }

    /** Converts each character by itself, so that a prefix stays a prefix. Only ASCII is converted in malformed UTF-8. */
    public static Bytes lowerCase(Bytes text) {
        byte[] lower = text.toArray();
        boolean isAscii = true;
        for (int at = 0; at < lower.length; at++) {
            isAscii &= lower[at] >= 0;
            lower[at] = lower[at] >= 'A' && lower[at] <= 'Z' ? (byte) (lower[at] + 'a' - 'A') : lower[at];
        }
        Optional<String> decoded = isAscii ? Optional.empty() : text.asUtf8();
        if (decoded.isEmpty()) {
            return Bytes.wrap(lower);
        }
        StringBuilder converted = new StringBuilder(lower.length);
        decoded.get().codePoints().map(Character::toLowerCase).forEach(converted::appendCodePoint);
        return Bytes.utf8(converted.toString());
    }

    /** Returns the form in which a word or a tag of any length is indexed. */
    public static Bytes bounded(Bytes term) {
        if (term.length() <= MAX_TERM_BYTES) {
            return term;
        }
        return BytePacker.join(List.of(term.view(0, MAX_TERM_BYTES), Bytes.wrap(Checksums.sha256(term))));
    }
}
