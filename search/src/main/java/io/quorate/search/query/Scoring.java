package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.redis.search.OptionReader;
import io.quorate.search.index.Layout;

/** The scoring functions of Redis. None has its penalty for the distance between words. */
enum Scoring {
    BM25STD,
    BM25,
    TFIDF,
    TFIDF_DOCNORM,
    DISMAX,
    DOCSCORE;

    private static final double K1 = 1.2;
    private static final double B = 0.75;
    private static final double LEGACY_B = 0.5;

    static Scoring named(Bytes name) throws CommandException {
        String keyword = Arguments.keyword(name);
        for (Scoring scoring : values()) {
            if (scoring.name().replace('_', '.').equals(keyword)) {
                return scoring;
            }
        }
        throw OptionReader.unsupported("SCORER " + Errors.abbreviate(name));
    }

    /** Returns the inverse document frequency of a word. */
    double rarity(long documentsWithWord, long documents) {
        return switch (this) {
            case BM25STD -> Math.log(1 + (documents - documentsWithWord + 0.5) / (documentsWithWord + 0.5));
            case BM25, TFIDF, TFIDF_DOCNORM -> Math.getExponent(1 + (documents + 1.0) / Math.max(1, documentsWithWord));
            case DISMAX, DOCSCORE -> 1;
        };
    }

    /**
     * Returns the factor by which a word's {@link #rarity} counts in a document.
     *
     * @param frequency the occurrences of the word, each with the weight of its field
     * @param norm as {@link Layout#FREQUENCY_BITS} describes it
     */
    double relevance(double frequency, long norm, double averageLength) {
        long length = Math.max(1, norm >>> Layout.FREQUENCY_BITS);
        return switch (this) {
            case BM25STD -> frequency * (K1 + 1) / (frequency + K1 * (1 - B + B * length / averageLength));
            case BM25 -> frequency / (frequency + K1 * (1 - LEGACY_B + LEGACY_B * averageLength));
            case TFIDF -> frequency / Math.max(1, norm & ((1 << Layout.FREQUENCY_BITS) - 1));
            case TFIDF_DOCNORM -> frequency / length;
            case DISMAX, DOCSCORE -> frequency;
        };
    }

    /** Combines the score of the query with that of the document. */
    double combine(double query, double document) {
        return this == DISMAX ? query : this == DOCSCORE ? document : query * document;
    }
}
