package io.quorate.search.aggregate;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.redis.expression.Value;
import io.quorate.redis.search.OptionReader;
import io.quorate.search.index.Corpus;
import io.quorate.search.query.Matches;
import io.quorate.search.query.QueryOptions;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * {@code FT.AGGREGATE index query [option …]}. The {@link PlanParser} turns options into steps, and the {@link Pipeline} binds
 * them to a {@link Scope}, which tells the {@link Loader} what to read. Each match then becomes a {@link Row} that passes through
 * the pipeline.
 */
public final class AggregateCommand {
    private static final Bytes SCORE = Bytes.utf8("__score");
    private static final Bytes ROOT = Bytes.utf8("$");

    private final OptionReader options;
    private final PlanParser plan;
    private final QueryOptions queryOptions = new QueryOptions();
    private Optional<Aggregation.Cursor> cursor = Optional.empty();
    private boolean addsScores;
    private boolean countsAll;

    private AggregateCommand(OptionReader options) {
        this.options = options;
        this.plan = new PlanParser(options);
    }

    /** @throws UncheckedIOException if the index cannot be read */
    public static Aggregation run(Arguments arguments, Corpus corpus) throws CommandException {
        if (arguments.count() < 3) {
            throw Errors.arity("FT.AGGREGATE");
        }
        AggregateCommand command = new AggregateCommand(new OptionReader(arguments.from(3)));
        while (command.options.hasNext()) {
            command.parseOption();
        }
        return command.aggregate(Matches.of(arguments.at(2), command.queryOptions, corpus), corpus);
    }

    private void parseOption() throws CommandException {
        if (options.accept("ADDSCORES")) {
            addsScores = true;
        } else if (options.accept("WITHCURSOR")) {
            cursor = Optional.of(parseCursor());
        } else if (options.accept("WITHCOUNT")) {
            countsAll = true;
        } else if (options.accept("WITHOUTCOUNT")) {
            countsAll = false;
        } else if (options.accept("FORMAT")) {
            if (!options.accept("STRING")) {
                throw OptionReader.unsupported("FORMAT " + options.next("FORMAT"));
            }
        } else if (!plan.accept() && !queryOptions.accept(options)) {
            options.refuse("WITHSCHEMA", "WITHSCORES", "WITHSORTKEYS", "WITHPAYLOADS", "EXPLAINSCORE", "EXPANDER");
            throw new CommandException("Unknown argument `" + options.next("") + "` for FT.AGGREGATE");
        }
    }

    /** As in Redis, the default idle time is also the longest. */
    private Aggregation.Cursor parseCursor() throws CommandException {
        int count = Aggregation.Cursor.DEFAULT.count();
        long maxIdleMillis = Aggregation.Cursor.DEFAULT.maxIdleMillis();
        while (true) {
            if (options.accept("COUNT")) {
                count = (int) Math.min(options.integer("COUNT", 1, Long.MAX_VALUE), Integer.MAX_VALUE);
            } else if (options.accept("MAXIDLE")) {
                maxIdleMillis = options.integer("MAXIDLE", 1, Long.MAX_VALUE);
            } else {
                return new Aggregation.Cursor(
                        count, Math.min(maxIdleMillis, Aggregation.Cursor.DEFAULT.maxIdleMillis()));
            }
        }
    }

    private Aggregation aggregate(Matches matches, Corpus corpus) throws CommandException {
        Budget budget = new Budget(corpus, matches);
        Loader loader = new Loader(corpus, plan.loadsAll(), queryOptions.dialect(), budget);
        Scope documents = new Scope(loader);
        Map<Bytes, Integer> distanceSlots = new HashMap<>();
        for (Bytes name : matches.distanceNames()) {
            distanceSlots.put(name, documents.define(name));
        }
        Optional<Integer> scoreSlot = addsScores ? Optional.of(documents.define(SCORE)) : Optional.empty();
        for (PlanParser.Load load : plan.loads) {
            if (!documents.has(load.name())) {
                documents.load(loader, load.identifier(), load.name(), false);
            }
        }
        if (plan.loadsAll() && corpus.definition().isJson()) {
            documents.load(loader, ROOT, ROOT, false);
        }
        Pipeline pipeline = new Pipeline(documents, plan.steps, countsAll, budget);
        matches.forEach(addsScores, match -> {
            Row row = documents.newRow();
            match.distances().forEach((name, value) -> row.put(Objects.requireNonNull(distanceSlots.get(name)), value));
            scoreSlot.ifPresent(slot -> row.put(slot, new Value.Numeric(match.score())));
            loader.fill(row, match.key());
            return pipeline.accept(row);
        });
        return pipeline.finish(cursor);
    }
}
