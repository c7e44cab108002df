package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.search.index.Corpus;
import io.quorate.search.text.Chinese;
import io.quorate.search.text.Words;
import io.quorate.search.text.Words.Word;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the clauses for the words and phrases of a query. In an index that may have Chinese, they match in either form. */
final class WordClauses {
    private final Corpus corpus;
    private final Words words;
    private final boolean keepsStopWords;
    private final boolean mayBeChinese;

    WordClauses(Corpus corpus, boolean keepsStopWords) {
        this.corpus = corpus;
        this.words = corpus.layout().words();
        this.keepsStopWords = keepsStopWords;
        this.mayBeChinese = corpus.layout().mayBeChinese();
    }

    /** @param text with its escapes, or the value of a parameter */
    Clause word(Bytes text, boolean isParameter) throws CommandException {
        Bytes term = Words.normalize(text, !isParameter);
        // Dropping a parameter that is a stop word would widen the query.
        if (!isParameter && !keepsStopWords && words.isStopWord(term)) {
            return Clause.OMITTED;
        }
        return orChinese(exact(term, true), text, isParameter);
    }

    /**
     * Adds the Chinese reading of a term or an affix. Where its words begin is unknown, so each ideograph must occur beside one of
     * its neighbors.
     */
    Clause orChinese(Clause whole, Bytes text, boolean isParameter) throws CommandException {
        if (!mayBeChinese || !Chinese.occursIn(text)) {
            return whole;
        }
        List<Word> all = split(text, true);
        Set<Clause> operands = new LinkedHashSet<>();
        for (int index = 0; index < all.size(); index++) {
            Word word = all.get(index);
            List<Clause> pairs = Stream.of(pairAt(text, all, index), pairAt(text, all, index + 1))
                    .filter(Objects::nonNull)
                    .map(pair -> exact(pair, false))
                    .toList();
            operands.add(pairs.isEmpty() ? exact(word.term(), !Chinese.isIdeograph(word)) : new Clause.Or(pairs));
        }
        if (operands.isEmpty()) {
            return isParameter ? whole : Clause.OMITTED;
        }
        return new Clause.Or(List.of(whole, intersection(List.copyOf(operands), -1, false)));
    }

    Clause phrase(Bytes text) throws CommandException {
        if (text.isEmpty()) {
            return exact(text, false);
        }
        Clause plain = phrase(text, false);
        return mayBeChinese && Chinese.occursIn(text) && !(plain instanceof Clause.Omitted)
                ? new Clause.Or(List.of(plain, phrase(text, true)))
                : plain;
    }

    private Clause phrase(Bytes text, boolean isChinese) throws CommandException {
        List<Word> all = split(text, isChinese);
        List<Clause> operands = new ArrayList<>();
        for (int index = 0; index < all.size(); index++) {
            Bytes pair = isChinese ? pairAt(text, all, index) : null;
            // The first pair implies the first ideograph, which would be highlighted everywhere.
            if (!isChinese || index > 0 || pairAt(text, all, 1) == null) {
                operands.add(exact(pair == null ? all.get(index).term() : pair, false));
            }
        }
        return operands.size() > 1
                ? intersection(operands, 0, true)
                : operands.isEmpty() ? Clause.OMITTED : operands.getFirst();
    }

    private List<Word> split(Bytes text, boolean isChinese) throws CommandException {
        List<Word> all = new ArrayList<>();
        for (Word word = Words.next(text, 0, isChinese); word != null; word = Words.next(text, word.end(), isChinese)) {
            Compiler.checkClauses(all.size());
            if (keepsStopWords || !words.isSkipped(word, isChinese)) {
                corpus.hold(Limits.ITEM_BYTES * 4L);
                all.add(word);
            }
        }
        return all;
    }

    /** Returns the pair that ends with a word. */
    private static @Nullable Bytes pairAt(Bytes text, List<Word> all, int index) {
        return index > 0 && index < all.size() ? Chinese.pair(text, all.get(index - 1), all.get(index)) : null;
    }

    private static Clause exact(Bytes term, boolean isStemmed) {
        return new Clause.Text(new TermPattern.Exact(term), isStemmed);
    }

    private static Clause intersection(List<Clause> operands, int slop, boolean isInOrder) {
        return new Clause.Attributed(new Clause.And(operands), 1, Optional.of(slop), Optional.of(isInOrder));
    }
}
