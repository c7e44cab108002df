package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.Scores;
import io.quorate.redis.expression.Value;
import io.quorate.redis.search.OptionReader;
import io.quorate.redis.search.SchemaField;
import io.quorate.search.index.Column;
import io.quorate.search.index.Corpus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** {@code FT.SEARCH index query [option …]}. */
public final class SearchCommand {

    /** The largest sum of the offset and the count of {@code LIMIT}, as in Redis. */
    private static final int MAX_RESULTS = 1_000_000;

    private static final int DEFAULT_COUNT = 10;
    private static final Bytes EXCLUSIVE = Bytes.utf8("(");
    private static final Bytes AT = Bytes.utf8("@");
    private static final Reply NO_ITEMS = Reply.array();
    private static final Reply ID = Reply.bulk("id");
    private static final Reply SCORE = Reply.bulk("score");
    private static final Reply SORT_KEY = Reply.bulk("sortkey");
    private static final Reply FIELDS = Reply.bulk("extra_attributes");
    private static final Reply VALUES = Reply.bulk("values");

    private final Corpus corpus;
    private final QueryOptions queryOptions = new QueryOptions();
    private final Excerpts excerpts = new Excerpts();
    private Optional<List<Projection.Item>> returned = Optional.empty();
    private Optional<Bytes> sortField = Optional.empty();
    private boolean isDescending;
    private boolean returnsContent = true;
    private boolean returnsScores;
    private boolean returnsSortKeys;
    private int offset;
    private int count = DEFAULT_COUNT;

    private SearchCommand(Corpus corpus) {
        this.corpus = corpus;
    }

    /** @throws UncheckedIOException if the index cannot be read */
    public static Reply run(Arguments arguments, Corpus corpus) throws CommandException {
        if (arguments.count() < 3) {
            throw Errors.arity("FT.SEARCH");
        }
        SearchCommand search = new SearchCommand(corpus);
        OptionReader options = new OptionReader(arguments.from(3));
        while (options.hasNext()) {
            if (!search.accept(options) && !search.queryOptions.accept(options) && !search.excerpts.accept(options)) {
                options.refuse("WITHPAYLOADS", "PAYLOAD", "EXPLAINSCORE", "EXPANDER", "FORMAT", "WITHCURSOR");
                throw new CommandException(
                        "Unknown argument `" + Errors.abbreviate(options.next("")) + "` for FT.SEARCH");
            }
        }
        Matches matches = Matches.of(arguments.at(2), search.queryOptions, corpus);
        return Limits.run(() -> search.reply(matches));
    }

    private boolean accept(OptionReader options) throws CommandException {
        if (options.accept("LIMIT")) {
            offset = (int) options.integer("LIMIT", 0, Integer.MAX_VALUE);
            count = (int) options.integer("LIMIT", 0, Integer.MAX_VALUE);
            if ((long) offset + count > MAX_RESULTS) {
                throw new CommandException(
                        (count > MAX_RESULTS ? "LIMIT" : "OFFSET") + " exceeds maximum of " + MAX_RESULTS);
            }
        } else if (options.accept("SORTBY")) {
            if (sortField.isPresent()) {
                throw new CommandException("Multiple SORTBY steps are not allowed");
            }
            Bytes name = options.next("SORTBY");
            sortField = Optional.of(name.startsWith(AT) ? name.view(1, name.length()) : name);
            isDescending = !options.accept("ASC") && options.accept("DESC");
        } else if (options.accept("RETURN")) {
            addReturned(new OptionReader(options.counted("RETURN")));
        } else if (options.accept("NOCONTENT")) {
            returnsContent = false;
        } else if (options.accept("WITHSCORES")) {
            returnsScores = true;
        } else if (options.accept("WITHSORTKEYS")) {
            returnsSortKeys = true;
        } else if (options.accept("FILTER")) {
            addRange(column(options, "FILTER", "NUMERIC"), options.next("FILTER"), options.next("FILTER"));
        } else if (options.accept("GEOFILTER")) {
            String name = "GEOFILTER";
            queryOptions.filters.add(Clause.Circle.of(
                    column(options, name, "GEO"),
                    options.number(name),
                    options.number(name),
                    options.number(name),
                    options.next(name)));
        } else {
            // The total is always exact.
            return options.accept("WITHCOUNT") || options.accept("WITHOUTCOUNT");
        }
        return true;
    }

    private void addReturned(OptionReader names) throws CommandException {
        List<Projection.Item> items = returned.orElseGet(ArrayList::new);
        returnsContent &= names.hasNext();
        while (names.hasNext()) {
            Bytes source = names.next("RETURN");
            items.add(new Projection.Item(source, names.accept("AS") ? names.next("RETURN") : source));
        }
        returned = Optional.of(items);
    }

    private Column column(OptionReader options, String option, String type) throws CommandException {
        Bytes name = options.next(option);
        return corpus.layout()
                .column(name)
                .filter(column ->
                        column.type().keyword().equals(type) && !column.field().has(SchemaField.Flag.NOINDEX))
                .orElseThrow(
                        () -> OptionReader.bad(option, "Unknown " + type + " field `" + Errors.abbreviate(name) + "`"));
    }

    private void addRange(Column column, Bytes min, Bytes max) throws CommandException {
        queryOptions.filters.add(FieldParser.range(
                Optional.of(column),
                bound(min, "lower"),
                min.startsWith(EXCLUSIVE),
                bound(max, "upper"),
                max.startsWith(EXCLUSIVE)));
    }

    private static double bound(Bytes given, String end) throws CommandException {
        double bound = OptionReader.number(given.startsWith(EXCLUSIVE) ? given.view(1, given.length()) : given);
        if (Double.isNaN(bound)) {
            throw new CommandException("Bad " + end + " range: " + Errors.abbreviate(given));
        }
        return bound;
    }

    private Reply reply(Matches matches) throws IOException, CommandException {
        Ranking ranking = new Ranking(matches, count == 0 ? 0 : offset + count);
        Ranking.Top top = sortField.isPresent()
                ? ranking.byField(sortField.get(), isDescending, returnsScores)
                : ranking.byScore(returnsScores);
        Projection projection = new Projection(matches, returned, sortField, queryOptions.dialect());
        Reply total = new Reply.Int(top.total());
        List<Reply> flat = new ArrayList<>(List.of(total));
        List<Reply> maps = new ArrayList<>();
        for (Ranking.Hit hit : top.hits()
                .subList(Math.min(offset, top.hits().size()), top.hits().size())) {
            matches.limits.step();
            List<Map.Entry<Reply, Reply>> parts = parts(matches, hit, projection);
            parts.forEach(part -> flat.add(part.getValue()));
            parts.add(Map.entry(VALUES, NO_ITEMS));
            maps.add(new Reply.MapReply(parts));
        }
        return new Reply.Versioned(
                new Reply.Array(flat),
                Reply.map(
                        "attributes format results total_results warning",
                        NO_ITEMS,
                        Reply.bulk("STRING"),
                        new Reply.Array(maps),
                        total,
                        NO_ITEMS));
    }

    /** RESP3 has these as a map, and RESP2 has only their values. */
    private List<Map.Entry<Reply, Reply>> parts(Matches matches, Ranking.Hit hit, Projection projection)
            throws IOException, CommandException {
        Matches.Match match = matches.match(hit.doc(), hit.score());
        matches.limits.hold(4L * Limits.ITEM_BYTES + match.key().length());
        List<Map.Entry<Reply, Reply>> parts = new ArrayList<>();
        parts.add(Map.entry(ID, new Reply.Bulk(match.key())));
        if (returnsScores) {
            parts.add(Map.entry(SCORE, new Reply.DoubleReply(Scores.format(hit.score()))));
        }
        if (returnsSortKeys) {
            // In Redis, loading a hash replaces a number by the text that it came from.
            boolean isText = returnsContent
                    && sortField.filter(projection::returnsAsText).isPresent();
            parts.add(Map.entry(SORT_KEY, sortKey(hit.sortKey(), isText)));
        }
        if (returnsContent) {
            SequencedMap<Bytes, Reply> fields = projection.of(match);
            excerpts.apply(matches, fields);
            List<Map.Entry<Reply, Reply>> entries = new ArrayList<>(fields.size());
            fields.forEach((name, value) -> entries.add(Map.entry(new Reply.Bulk(name), value)));
            parts.add(Map.entry(FIELDS, new Reply.MapReply(entries)));
        }
        return parts;
    }

    private static Reply sortKey(Value key, boolean isText) {
        return switch (key) {
            case Value.Numeric(double number) -> Reply.bulk((isText ? "$" : "#") + Scores.format(number));
            case Value.Text(Bytes text) -> new Reply.Bulk(BytePacker.join(List.of(Bytes.utf8("$"), text)));
            case Value.Null _, Value.Array _ -> Reply.NULL;
        };
    }
}
