package io.quorate.search.query;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.FuzzyQuery;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.BytesRefBuilder;
import org.apache.lucene.util.StringHelper;
import org.apache.lucene.util.automaton.LevenshteinAutomata;

/** Selects words or tags. */
sealed interface TermPattern {

    /** The longest pattern. Matching one term takes at most the product of both lengths. */
    int MAX_BYTES = 4_096;

    record Exact(Bytes term) implements TermPattern {}

    /** @param symbols unsigned bytes and wildcards */
    record Glob(List<Integer> symbols) implements TermPattern {
        static final int ANY_CHARACTER = -1;
        static final int ANY_TEXT = -2;

        static Glob affix(Bytes text, boolean isOpenAtStart, boolean isOpenAtEnd) {
            List<Integer> symbols = new ArrayList<>(isOpenAtStart ? List.of(ANY_TEXT) : List.of());
            IntStream.range(0, text.length()).forEach(at -> symbols.add(text.at(at) & 0xFF));
            symbols.addAll(isOpenAtEnd ? List.of(ANY_TEXT) : List.of());
            return new Glob(symbols);
        }

        /** Parses a pattern with {@code ?}, {@code *} and backslashes. */
        static Glob wildcard(Bytes text) {
            List<Integer> symbols = new ArrayList<>();
            for (int at = 0; at < text.length(); at++) {
                int next = text.at(at) & 0xFF;
                if (next == '\\' && at + 1 < text.length()) {
                    symbols.add(text.at(++at) & 0xFF);
                } else {
                    symbols.add(next == '?' ? ANY_CHARACTER : next == '*' ? ANY_TEXT : next);
                }
            }
            return new Glob(symbols);
        }

        private BytesRef prefix() {
            BytesRefBuilder prefix = new BytesRefBuilder();
            symbols.stream().takeWhile(symbol -> symbol >= 0).forEach(symbol -> prefix.append(symbol.byteValue()));
            return prefix.get();
        }

        /** After a mismatch, only the last {@code *} needs to take more text. */
        private boolean matches(BytesRef term) {
            int index = 0;
            int retryIndex = -1;
            int retryAt = 0;
            for (int at = 0; at < term.length; ) {
                int symbol = index < symbols.size() ? symbols.get(index) : Integer.MIN_VALUE;
                if (symbol == ANY_TEXT) {
                    retryIndex = ++index;
                    retryAt = at;
                } else if (symbol == ANY_CHARACTER || symbol == (term.bytes[term.offset + at] & 0xFF)) {
                    index++;
                    at = symbol == ANY_CHARACTER ? afterCharacter(term, at) : at + 1;
                } else if (retryIndex < 0) {
                    return false;
                } else {
                    index = retryIndex;
                    retryAt = afterCharacter(term, retryAt);
                    at = retryAt;
                }
            }
            return symbols.subList(index, symbols.size()).stream().allMatch(symbol -> symbol == ANY_TEXT);
        }

        private static int afterCharacter(BytesRef term, int at) {
            int end = at + 1;
            while (end < term.length && (term.bytes[term.offset + end] & 0xC0) == 0x80) {
                end++;
            }
            return end;
        }
    }

    /** The terms within a Levenshtein distance. */
    record Fuzzy(String term, int distance) implements TermPattern {
        private static final int MAX_AUTOMATON_CHARACTERS = 32;

        private TermsEnum candidates(Terms terms) throws IOException {
            return distance <= LevenshteinAutomata.MAXIMUM_SUPPORTED_DISTANCE
                            && term.length() <= MAX_AUTOMATON_CHARACTERS
                    ? FuzzyQuery.getFuzzyAutomaton(term, distance, 0, false).getTermsEnum(terms)
                    : terms.iterator();
        }

        private boolean matches(int[] wanted, BytesRef candidate) {
            int[] found = new String(candidate.bytes, candidate.offset, candidate.length, StandardCharsets.UTF_8)
                    .codePoints()
                    .toArray();
            if (Math.abs(found.length - wanted.length) > distance) {
                return false;
            }
            int[] row = new int[found.length + 1];
            Arrays.setAll(row, column -> column);
            int least = 0;
            for (int index = 0; index < wanted.length && least <= distance; index++) {
                int diagonal = row[0]++;
                least = row[0];
                for (int column = 1; column <= found.length; column++) {
                    int replaced = diagonal + (wanted[index] == found[column - 1] ? 0 : 1);
                    diagonal = row[column];
                    row[column] = Math.min(replaced, 1 + Math.min(row[column], row[column - 1]));
                    least = Math.min(least, row[column]);
                }
            }
            return row[found.length] <= distance;
        }
    }

    /** Returns the terms of a Lucene field that match. */
    default List<BytesRef> expand(IndexReader reader, String field, Limits limits) throws IOException {
        Terms terms = this instanceof Exact ? null : MultiTerms.getTerms(reader, field);
        List<BytesRef> found = new ArrayList<>();
        if (this instanceof Exact(Bytes term)) {
            found.add(new BytesRef(term.toArray()));
        } else if (terms != null && this instanceof Glob glob) {
            BytesRef prefix = glob.prefix();
            TermsEnum all = terms.iterator();
            BytesRef term = all.seekCeil(prefix) == TermsEnum.SeekStatus.END ? null : all.term();
            for (; term != null && StringHelper.startsWith(term, prefix); term = all.next()) {
                addIf(glob.matches(term), term, found, limits);
            }
        } else if (terms != null && this instanceof Fuzzy fuzzy) {
            int[] wanted = fuzzy.term.codePoints().toArray();
            TermsEnum candidates = fuzzy.candidates(terms);
            for (BytesRef term = candidates.next(); term != null; term = candidates.next()) {
                addIf(fuzzy.matches(wanted, term), term, found, limits);
            }
        }
        return found;
    }

    private static void addIf(boolean matches, BytesRef term, List<BytesRef> found, Limits limits) throws IOException {
        limits.step();
        if (matches) {
            limits.countExpansion(term.length);
            found.add(BytesRef.deepCopyOf(term));
        }
    }
}
