package io.quorate.search.text;

import io.quorate.api.Bytes;
import io.quorate.redis.search.Language;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.tartarus.snowball.SnowballStemmer;

/** Reduces words to their stems with a Snowball stemmer. Not thread-safe. */
public final class Stemmer {

    /** As in Redis, shorter words are indexed without a stem. */
    public static final int MIN_INDEXED_BYTES = 4;

    private static final int MAX_WORD_BYTES = 256;

    private final SnowballStemmer snowball;

    public Stemmer(Language language) {
        // Only the Latin words of a Chinese text have stems.
        String name = (language == Language.CHINESE ? Language.ENGLISH : language).name();
        // As in Lucene's SnowballFilter, the name of the language determines the class.
        String type = "org.tartarus.snowball.ext." + name.charAt(0)
                + name.substring(1).toLowerCase(Locale.ROOT) + "Stemmer";
        try {
            snowball = Class.forName(type)
                    .asSubclass(SnowballStemmer.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Lucene has no stemmer for " + language, e);
        }
    }

    /** Returns the stem of a lower-case word, which may be the word itself. */
    public Bytes stem(Bytes word) {
        if (word.length() > MAX_WORD_BYTES) {
            return word;
        }
        String given = new String(word.toArray(), StandardCharsets.UTF_8);
        snowball.setCurrent(given);
        snowball.stem();
        String stem = snowball.getCurrent();
        return stem.isEmpty() || stem.equals(given) ? word : Bytes.utf8(stem);
    }
}
