package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.search.FieldType;
import io.quorate.search.index.Column;
import io.quorate.search.index.Corpus;
import io.quorate.search.index.Layout;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;

/** {@code FT.TAGVALS index field}: the distinct tags of the keys that the user may read. */
public final class TagValues {

    private final Corpus corpus;
    private final Limits limits;
    private final Set<Bytes> tags = new TreeSet<>();

    private TagValues(Corpus corpus) {
        this.corpus = corpus;
        this.limits = new Limits(corpus, 0);
    }

    /** @throws UncheckedIOException if the index cannot be read */
    public static Reply run(Arguments arguments, Corpus corpus) throws CommandException {
        if (arguments.count() != 3) {
            throw Errors.arity("FT.TAGVALS");
        }
        Column column =
                corpus.layout().column(arguments.at(2)).orElseThrow(() -> new CommandException("No such field"));
        if (!(column.type() instanceof FieldType.Tag)) {
            throw new CommandException("Not a tag field");
        }
        TagValues values = new TagValues(corpus);
        return Limits.run(() -> {
            for (LeafReaderContext segment : corpus.searcher().getIndexReader().leaves()) {
                values.add(segment.reader(), column);
            }
            return new Reply.SetReply(
                    values.tags.stream().<Reply>map(Reply.Bulk::new).toList());
        });
    }

    private void add(LeafReader segment, Column column) throws IOException, CommandException {
        TermsEnum terms = Terms.getTerms(segment, column.name()).iterator();
        PostingsEnum docs = null;
        for (BytesRef term = terms.next(); term != null; term = terms.next()) {
            limits.step();
            Bytes tag = PerDocument.copy(term);
            docs = terms.postings(docs, PostingsEnum.NONE);
            if (!tags.contains(tag) && hasVisible(segment, docs)) {
                limits.hold(Limits.ITEM_BYTES + (long) tag.length());
                tags.add(tag);
            }
        }
    }

    private boolean hasVisible(LeafReader segment, PostingsEnum docs) throws IOException, CommandException {
        Bits live = segment.getLiveDocs();
        Predicate<Bytes> readable = corpus.readable().orElse(null);
        PerDocument.Reader<Bytes> keys = readable == null ? _ -> null : PerDocument.bytes(segment, Layout.KEY);
        for (int doc = docs.nextDoc(); doc != DocIdSetIterator.NO_MORE_DOCS; doc = docs.nextDoc()) {
            limits.step();
            if ((live == null || live.get(doc))
                    && (readable == null || readable.test(Objects.requireNonNull(keys.read(doc))))) {
                return true;
            }
        }
        return false;
    }
}
