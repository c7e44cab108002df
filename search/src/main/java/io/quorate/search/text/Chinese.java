package io.quorate.search.text;

import io.quorate.api.Bytes;
import io.quorate.search.text.Words.Word;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Chinese has no spaces between its words. It is indexed without a dictionary, as Lucene's {@code CJKBigramFilter} does it: each
 * ideograph is a word, and each pair of adjacent ones is another, at the position of the second.
 */
public final class Chinese {
    private Chinese() {}

    /** Whether a text has other words in Chinese than in the other languages. */
    public static boolean occursIn(Bytes text) {
        return IntStream.range(0, text.length()).anyMatch(at -> boundaryBytes(text, at) > 0);
    }

    public static boolean isIdeograph(Word word) {
        return isIdeograph(word.term(), 0);
    }

    static boolean isIdeograph(Bytes text, int at) {
        return Character.isIdeographic(codePointAt(text, at));
    }

    /** Returns the term of two words; null unless they are adjacent ideographs. */
    public static @Nullable Bytes pair(Bytes text, @Nullable Word first, @Nullable Word second) {
        return first != null
                        && second != null
                        && isIdeograph(first)
                        && isIdeograph(second)
                        && Words.areAdjacent(text, first, second)
                ? Words.normalize(text.view(first.start(), second.end()))
                : null;
    }

    /** Returns the length of an ideograph, or of a space or sign outside ASCII; 0 if anything else is at that position. */
    static int boundaryBytes(Bytes text, int at) {
        int character = codePointAt(text, at);
        return character != 0 && (Character.isIdeographic(character) || !Character.isUnicodeIdentifierPart(character))
                ? sequenceBytes(text.at(at))
                : 0;
    }

    private static int sequenceBytes(byte first) {
        return Integer.numberOfLeadingZeros(~first << 24);
    }

    /** Returns 0 unless a character of several bytes of UTF-8 starts there. */
    private static int codePointAt(Bytes text, int at) {
        int length = text.at(at) >= 0 ? 0 : sequenceBytes(text.at(at));
        if (length < 2 || length > 4 || at + length > text.length()) {
            return 0;
        }
        int character = text.at(at) & (0x7F >> length);
        for (int next = at + 1; next < at + length; next++) {
            if ((text.at(next) & 0xC0) != 0x80) {
                return 0;
            }
            character = character << 6 | (text.at(next) & 0x3F);
        }
        return character;
    }
}
