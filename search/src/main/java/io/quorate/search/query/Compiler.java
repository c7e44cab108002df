package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.search.Language;
import io.quorate.redis.search.SchemaField;
import io.quorate.search.index.Column;
import io.quorate.search.index.Layout;
import io.quorate.search.query.TextQueries.Occurrence;
import io.quorate.search.text.Stemmer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apache.lucene.document.DoubleField;
import org.apache.lucene.document.LatLonPoint;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.DisjunctionMaxQuery;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.MatchNoDocsQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/**
 * Turns clauses into a Lucene query, and expands their patterns. Words have the score of the {@link Scoring}, a list of tags
 * or a star has 1, and any other condition has 0.
 */
final class Compiler {

    /** What enclosing clauses and options impose on a clause. */
    private record Scope(BitSet fields, int slop, boolean isInOrder) {}

    /** @param words those whose positions stand for the clause in a phrase */
    private record Compiled(Query query, List<Occurrence> words) {
        Compiled(Query query) {
            this(query, List.of());
        }
    }

    static final int MAX_CLAUSES = 65_536;

    /** Redis assumes a slightly larger Earth than Lucene. */
    private static final double LUCENE_METERS_PER_METER = 6_371_008.7714 / 6_372_797.560856;

    /** More than any distance on Earth. */
    private static final double MAX_METERS = 1e8;

    private static final double MAX_BOOST = 1e18;

    static {
        // The clauses and the expansions of a query are limited here, with errors that say what to do.
        IndexSearcher.setMaxClauseCount(Integer.MAX_VALUE);
    }

    /** The vector ranges whose distances have a name. */
    final List<Clause.VectorRange> namedRanges = new ArrayList<>();

    private final IndexSearcher searcher;
    private final Layout layout;
    private final QueryOptions options;
    private final Limits limits;
    private @Nullable TextQueries texts;
    private @Nullable Stemmer stemmer;
    private List<Occurrence> words = List.of();
    private boolean isRanked;
    private int clauses;

    /** The product of the weights of the enclosing clauses. */
    private double boost = 1;

    Compiler(IndexSearcher searcher, Layout layout, QueryOptions options, Limits limits) {
        this.searcher = searcher;
        this.layout = layout;
        this.options = options;
        this.limits = limits;
    }

    static void checkClauses(int count) throws CommandException {
        if (count > MAX_CLAUSES) {
            throw CommandException.limit("ERR the query has more than " + MAX_CLAUSES + " clauses");
        }
    }

    /** Compiles a query together with the filters of the options. */
    Query compile(Clause clause) throws IOException, CommandException {
        BitSet fields = new BitSet();
        for (Column column : layout.textColumns()) {
            fields.set(
                    column.textNumber(),
                    options.fields.isEmpty()
                            || options.fields.get().contains(column.field().name()));
        }
        Scope scope = new Scope(fields, options.slop, options.isInOrder);
        Compiled compiled = compile(clause, scope);
        words = compiled.words;
        Query query = compiled.query;
        if (options.filters.isEmpty()) {
            return query;
        }
        BooleanQuery.Builder filtered = new BooleanQuery.Builder().add(query, Occur.MUST);
        for (Clause filter : options.filters) {
            filtered.add(compile(filter, scope).query, Occur.FILTER);
        }
        return filtered.build();
    }

    /** Whether matches can differ in the score of the query. */
    boolean isRanked() {
        return isRanked;
    }

    /** Returns the words and stems that the query looks for. */
    List<Occurrence> words() {
        return words;
    }

    Language language() {
        return options.language.orElse(layout.definition().language());
    }

    static Query filter(Query query, Query filter) {
        return new BooleanQuery.Builder()
                .add(query, Occur.MUST)
                .add(filter, Occur.FILTER)
                .build();
    }

    private Compiled compile(Clause clause, Scope scope) throws IOException, CommandException {
        checkClauses(++clauses);
        limits.step();
        return switch (clause) {
            case Clause.Omitted _ -> new Compiled(MatchNoDocsQuery.INSTANCE);
            case Clause.All _ -> new Compiled(MatchAllDocsQuery.INSTANCE);
            case Clause.And(var operands) -> intersection(operands, scope);
            case Clause.Or(var operands) -> union(operands, scope);
            case Clause.Not _, Clause.Preferred _ -> intersection(List.of(clause), scope);
            case Clause.InFields(BitSet named, Clause operand) -> {
                BitSet fields = (BitSet) named.clone();
                fields.and(scope.fields);
                yield compile(operand, new Scope(fields, scope.slop, scope.isInOrder));
            }
            case Clause.Attributed attributed -> attributed(attributed, scope);
            case Clause.Text text -> text(text, scope.fields);
            case Clause.Tags(Column column, var patterns) ->
                new Compiled(new ConstantScoreQuery(terms(column.name(), patterns)));
            case Clause.Keys(var keys) ->
                condition(terms(
                        Layout.KEY,
                        keys.stream()
                                .map(Layout::termOf)
                                .<TermPattern>map(TermPattern.Exact::new)
                                .toList()));
            case Clause.Missing(Column column) -> condition(new TermQuery(new Term(Layout.MISSING, column.name())));
            case Clause.Range(Column column, double min, double max) ->
                condition(DoubleField.newRangeQuery(column.name(), min, max));
            case Clause.Circle(Column column, double longitude, double latitude, double meters) ->
                condition(LatLonPoint.newDistanceQuery(
                        column.name(), latitude, longitude, Math.min(meters, MAX_METERS) * LUCENE_METERS_PER_METER));
            case Clause.VectorRange range -> {
                range.name().ifPresent(_ -> namedRanges.add(range));
                yield condition(VectorSearch.within(range, limits));
            }
        };
    }

    private Compiled condition(Query query) throws IOException {
        limits.hold(Limits.POSTINGS_BYTES);
        return new Compiled(new BoostQuery(new ConstantScoreQuery(query), 0));
    }

    /** A slop or an order applies to one intersection, and not to those within it. */
    private Scope inner(Scope scope) {
        return new Scope(scope.fields, options.slop, options.isInOrder);
    }

    private Compiled intersection(List<Clause> operands, Scope scope) throws IOException, CommandException {
        BooleanQuery.Builder builder = new BooleanQuery.Builder();
        List<List<Occurrence>> required = new ArrayList<>();
        List<Occurrence> all = new ArrayList<>();
        boolean hasRequired = false;
        for (Clause operand : operands) {
            if (operand instanceof Clause.Not(Clause excluded)) {
                boolean wasRanked = isRanked;
                builder.add(compile(excluded, inner(scope)).query, Occur.MUST_NOT);
                isRanked = wasRanked;
                continue;
            }
            boolean isOptional = operand instanceof Clause.Preferred;
            Compiled compiled =
                    compile(operand instanceof Clause.Preferred(Clause preferred) ? preferred : operand, inner(scope));
            builder.add(compiled.query, isOptional ? Occur.SHOULD : Occur.MUST);
            all.addAll(compiled.words);
            isRanked |= isOptional;
            hasRequired |= !isOptional;
            if (!isOptional && !compiled.words.isEmpty()) {
                required.add(compiled.words);
            }
        }
        Query query = (hasRequired ? builder : builder.add(MatchAllDocsQuery.INSTANCE, Occur.FILTER)).build();
        return new Compiled(
                required.size() > 1 && (scope.slop >= 0 || scope.isInOrder) ? near(query, required, scope) : query,
                all);
    }

    private Query near(Query intersection, List<List<Occurrence>> operands, Scope scope) throws IOException {
        limits.hold(
                Limits.POSTINGS_BYTES * operands.stream().mapToLong(List::size).sum());
        int slop = scope.slop < 0 ? Integer.MAX_VALUE : scope.slop;
        return filter(
                intersection,
                new SegmentQuery(
                        limits,
                        (segment, _) -> new SegmentQuery.Hits(
                                DocIdSetIterator.all(segment.reader().maxDoc()),
                                new Proximity(segment.reader(), operands, slop, scope.isInOrder, limits),
                                _ -> 0)));
    }

    private Compiled union(List<Clause> operands, Scope scope) throws IOException, CommandException {
        List<Query> queries = new ArrayList<>();
        List<Occurrence> all = new ArrayList<>();
        for (Clause operand : operands) {
            Compiled compiled = compile(operand, inner(scope));
            queries.add(compiled.query);
            all.addAll(compiled.words);
            isRanked |= !(operand instanceof Clause.Range);
        }
        return new Compiled(anyOf(queries), all);
    }

    private Query anyOf(List<Query> queries) {
        if (queries.size() < 2) {
            return queries.isEmpty() ? MatchNoDocsQuery.INSTANCE : queries.getFirst();
        }
        if (options.scoring == Scoring.DISMAX) {
            return new DisjunctionMaxQuery(queries, 0);
        }
        BooleanQuery.Builder builder = new BooleanQuery.Builder();
        queries.forEach(query -> builder.add(query, Occur.SHOULD));
        return builder.build();
    }

    private Compiled attributed(Clause.Attributed clause, Scope scope) throws IOException, CommandException {
        double outer = boost;
        boost *= Math.max(1, clause.weight());
        if (boost > MAX_BOOST) {
            throw CommandException.limit("ERR the nested weights of the query multiply to more than " + MAX_BOOST);
        }
        Compiled compiled = compile(
                clause.operand(),
                new Scope(
                        scope.fields,
                        clause.slop().orElse(scope.slop),
                        clause.isInOrder().orElse(scope.isInOrder)));
        boost = outer;
        return new Compiled(new BoostQuery(compiled.query, (float) clause.weight()), compiled.words);
    }

    private Query terms(String field, List<TermPattern> patterns) throws IOException {
        limits.hold(Limits.POSTINGS_BYTES);
        List<BytesRef> terms = new ArrayList<>();
        for (TermPattern pattern : patterns) {
            limits.step();
            terms.addAll(pattern.expand(searcher.getIndexReader(), field, limits));
        }
        return terms.size() == 1 ? new TermQuery(new Term(field, terms.getFirst())) : new TermInSetQuery(field, terms);
    }

    private Compiled text(Clause.Text text, BitSet fields) throws IOException, CommandException {
        if (text.pattern() instanceof TermPattern.Exact(Bytes word) && word.isEmpty()) {
            return emptyText(fields);
        }
        isRanked = true;
        List<Occurrence> found = new ArrayList<>();
        for (BytesRef word : text.pattern().expand(searcher.getIndexReader(), Layout.WORDS, limits)) {
            found.add(new Occurrence(new Term(Layout.WORDS, word), fields));
        }
        if (text.pattern() instanceof TermPattern.Exact(Bytes word)) {
            Term joined = new Term(Layout.JOINED, new BytesRef(word.toArray()));
            if (searcher.getIndexReader().docFreq(joined) > 0) {
                found.add(new Occurrence(joined, fields));
            }
        }
        if (text.isStemmed() && !options.isVerbatim && text.pattern() instanceof TermPattern.Exact(Bytes word)) {
            addStem(word, fields, found);
        }
        if (texts == null) {
            texts = new TextQueries(searcher.getIndexReader(), layout, options.scoring, limits);
        }
        return new Compiled(anyOf(texts.anyOf(found)), found);
    }

    /** Adds the words that have the same stem, and the stem itself as a word. */
    private void addStem(Bytes word, BitSet fields, List<Occurrence> found) {
        BitSet stemmed = new BitSet();
        fields.stream()
                .filter(number -> !layout.textColumns().get(number).field().has(SchemaField.Flag.NOSTEM))
                .forEach(stemmed::set);
        if (stemmed.isEmpty()) {
            return;
        }
        if (stemmer == null) {
            stemmer = new Stemmer(language());
        }
        Bytes stem = stemmer.stem(word);
        found.add(new Occurrence(new Term(Layout.STEMS, new BytesRef(stem.toArray())), fields));
        if (!stem.equals(word)) {
            found.add(new Occurrence(new Term(Layout.WORDS, new BytesRef(stem.toArray())), stemmed));
        }
    }

    private Compiled emptyText(BitSet fields) throws IOException, CommandException {
        List<TermPattern> names = fields.stream()
                .mapToObj(layout.textColumns()::get)
                .filter(column -> column.field().has(SchemaField.Flag.INDEXEMPTY))
                .<TermPattern>map(column -> new TermPattern.Exact(Bytes.utf8(column.name())))
                .toList();
        if (names.isEmpty() && !fields.isEmpty()) {
            throw FieldParser.emptyIsNotIndexed();
        }
        return condition(terms(Layout.EMPTY, names));
    }
}
