package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.redis.search.OptionReader;
import io.quorate.redis.search.SchemaField;
import io.quorate.search.index.Column;
import io.quorate.search.index.Layout;
import io.quorate.search.text.Chinese;
import io.quorate.search.text.Stemmer;
import io.quorate.search.text.Words;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.lucene.index.Term;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** {@code HIGHLIGHT} and {@code SUMMARIZE}: marks the words that a query has found, and cuts a text down to their context. */
final class Excerpts {

    private static final int MAX_FRAGMENTS = 1_000;
    private static final int MAX_FRAGMENT_WORDS = 10_000;

    /** The names of the fields; all if the list is empty. */
    private Optional<List<Bytes>> highlighted = Optional.empty();

    private Optional<List<Bytes>> summarized = Optional.empty();
    private Bytes openTag = Bytes.utf8("<b>");
    private Bytes closeTag = Bytes.utf8("</b>");
    private Bytes separator = Bytes.utf8("... ");
    private int fragments = 3;
    private int fragmentWords = 20;
    private @Nullable Set<Term> wanted;

    /** The most words of one text so far, whose memory is accounted for. */
    private int heldWords;

    /** Consumes the next option if it is one of the two. Without {@code FIELDS}, it applies to all {@code TEXT} fields. */
    boolean accept(OptionReader options) throws CommandException {
        if (options.accept("HIGHLIGHT")) {
            highlighted = Optional.of(options.accept("FIELDS") ? options.counted("HIGHLIGHT") : List.of());
            if (options.accept("TAGS")) {
                openTag = options.next("HIGHLIGHT");
                closeTag = options.next("HIGHLIGHT");
            }
            return true;
        }
        if (!options.accept("SUMMARIZE")) {
            return false;
        }
        summarized = Optional.of(options.accept("FIELDS") ? options.counted("SUMMARIZE") : List.of());
        while (true) {
            if (options.accept("FRAGS")) {
                fragments = (int) options.integer("SUMMARIZE", 1, MAX_FRAGMENTS);
            } else if (options.accept("LEN")) {
                fragmentWords = (int) options.integer("SUMMARIZE", 1, MAX_FRAGMENT_WORDS);
            } else if (options.accept("SEPARATOR")) {
                separator = options.next("SUMMARIZE");
            } else {
                return true;
            }
        }
    }

    /** Rewrites the returned fields that have the names of {@code TEXT} fields. */
    void apply(Matches matches, SequencedMap<Bytes, Reply> fields) throws IOException {
        if (highlighted.isEmpty() && summarized.isEmpty()) {
            return;
        }
        for (Column column : matches.layout.textColumns()) {
            Bytes name = column.field().name();
            boolean marks = covers(highlighted, name);
            boolean cuts = covers(summarized, name);
            if ((marks || cuts) && fields.get(name) instanceof Reply.Bulk(Bytes text)) {
                List<Words.Word> words = new ArrayList<>();
                BitSet found = find(matches, column, text, words);
                matches.limits.hold(text.length()
                        + (long) found.cardinality() * (openTag.length() + closeTag.length())
                        + (cuts ? (long) fragments * separator.length() : 0));
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                if (cuts && !words.isEmpty()) {
                    summarize(text, words, found, marks ? found : new BitSet(), out);
                } else {
                    copy(text, 0, text.length(), words, found, out);
                }
                fields.put(name, new Reply.Bulk(Bytes.wrap(out.toByteArray())));
            }
        }
    }

    private static boolean covers(Optional<List<Bytes>> names, Bytes name) {
        return names.isPresent() && (names.get().isEmpty() || names.get().contains(name));
    }

    /** Adds all words of a text to a list, and returns the indexes of those that the query looks for. */
    private BitSet find(Matches matches, Column column, Bytes text, List<Words.Word> words) throws IOException {
        if (wanted == null) {
            wanted = matches.compiler.words().stream()
                    .map(TextQueries.Occurrence::term)
                    .collect(Collectors.toSet());
        }
        Stemmer stemmer = column.field().has(SchemaField.Flag.NOSTEM) ? null : new Stemmer(matches.compiler.language());
        BitSet found = new BitSet();
        boolean isChinese = matches.layout.mayBeChinese();
        for (var word = Words.next(text, 0, isChinese); word != null; word = Words.next(text, word.end(), isChinese)) {
            matches.limits.step();
            if (words.size() == heldWords) {
                matches.limits.hold(2L * Limits.ITEM_BYTES);
                heldWords++;
            }
            found.set(
                    words.size(),
                    isWanted(wanted, Layout.WORDS, word.term())
                            || (stemmer != null && isWanted(wanted, Layout.STEMS, stemmer.stem(word.term()))));
            Bytes pair = isChinese && !words.isEmpty() ? Chinese.pair(text, words.getLast(), word) : null;
            if (pair != null && isWanted(wanted, Layout.WORDS, pair)) {
                found.set(words.size() - 1, words.size() + 1);
            }
            words.add(word);
        }
        return found;
    }

    private static boolean isWanted(Set<Term> wanted, String field, Bytes word) {
        return wanted.contains(new Term(field, new BytesRef(word.toArray())));
    }

    /** Writes the context of the first words that were found, or else the start of the text. */
    private void summarize(Bytes text, List<Words.Word> words, BitSet found, BitSet marked, ByteArrayOutputStream out) {
        int end = 0;
        int center = Math.max(0, found.nextSetBit(0));
        for (int count = 0; count < fragments && center >= 0; count++, center = found.nextSetBit(end)) {
            int start = Math.max(end, center - fragmentWords / 2);
            end = Math.min(words.size(), start + fragmentWords);
            copy(
                    text,
                    words.get(start).start(),
                    words.get(end - 1).end(),
                    words.subList(start, end),
                    marked.get(start, end),
                    out);
            out.writeBytes(found.isEmpty() ? new byte[0] : separator.toArray());
        }
    }

    private void copy(Bytes text, int from, int to, List<Words.Word> words, BitSet marked, ByteArrayOutputStream out) {
        int copied = from;
        for (int index = marked.nextSetBit(0); index >= 0; index = marked.nextSetBit(index + 1)) {
            int start = words.get(index).start();
            // Adjacent ideographs share their tags.
            while (marked.get(index + 1)
                    && words.get(index + 1).start() == words.get(index).end()) {
                index++;
            }
            int end = words.get(index).end();
            Stream.of(text.view(copied, start), openTag, text.view(start, end), closeTag)
                    .forEach(part -> out.writeBytes(part.toArray()));
            copied = end;
        }
        out.writeBytes(text.view(copied, to).toArray());
    }
}
