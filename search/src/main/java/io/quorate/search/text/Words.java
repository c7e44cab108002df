package io.quorate.search.text;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Splits text into lower-case words at the punctuation of Redis, and drops stop words. Thread-safe. */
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

    public boolean isStopWord(Bytes lowerCase) {
        return stopWords.contains(lowerCase);
    }

    /** Returns the first word from a position on that is not a stop word; null if there is none. */
    public @Nullable Word next(Bytes text, int from) {
        Word word = nextOfAll(text, from);
        while (word != null && isStopWord(word.term())) {
            word = nextOfAll(text, word.end());
        }
        return word;
    }

    /** Like {@link #next}, but with stop words. A backslash makes the next character a part of the word. */
    public static @Nullable Word nextOfAll(Bytes text, int from) {
        for (int start = from; start < text.length(); start++) {
            int end = start;
            while (end < text.length() && !IS_SEPARATOR[text.at(end) & 0xFF]) {
                end = Math.min(text.length(), end + (text.at(end) == '\\' ? 2 : 1));
            }
            Bytes term = end == start ? Bytes.EMPTY : normalize(text.view(start, end));
            if (!term.isEmpty()) {
                return new Word(term, start, end);
            }
            start = end;
        }
        return null;
    }

    /** Removes escapes and control characters, and converts to lower case. */
    private static Bytes normalize(Bytes word) {
        byte[] kept = new byte[word.length()];
        int length = 0;
        boolean isEscaped = false;
        for (int at = 0; at < word.length(); at++) {
            byte next = word.at(at);
            boolean isControl = (next >= 0 && next < ' ') || next == 0x7F;
            boolean isEscape = next == '\\' && !isEscaped;
            if (!isEscape && (isEscaped || !isControl)) {
                kept[length++] = next;
            }
            isEscaped = isEscape;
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
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            term.addTo(digest);
            return Bytes.wrap(ByteBuffer.allocate(MAX_TERM_BYTES + digest.getDigestLength())
                    .put(term.view(0, MAX_TERM_BYTES).asBuffer())
                    .put(digest.digest())
                    .array());
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException(missing);
        }
    }
}
