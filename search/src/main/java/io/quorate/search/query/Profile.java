package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.Scores;
import io.quorate.redis.search.OptionReader;
import io.quorate.search.index.Corpus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.lucene.search.Query;

/**
 * {@code FT.PROFILE index SEARCH|AGGREGATE [LIMITED] QUERY query [option …]}. Lucene skips documents in ways that no counter
 * would explain, so the query first runs as usual, and then each of its parts runs alone.
 */
public final class Profile {
    /** Further parts are left out. */
    private static final int MAX_PARTS = 64;

    private static final double NANOS_PER_MILLI = 1e6;

    /** Runs FT.SEARCH or FT.AGGREGATE. */
    public interface Runner {
        Reply run(Arguments query) throws CommandException;
    }

    private final QueryPlan plan;
    private final Corpus corpus;
    private final Limits limits;
    private final boolean isLimited;
    private int parts;

    private Profile(QueryPlan plan, Corpus corpus, boolean isLimited) {
        this.plan = plan;
        this.corpus = corpus;
        this.isLimited = isLimited;
        this.limits = new Limits(corpus, plan.options().timeoutMillis);
    }

    public static Reply run(Arguments arguments, Corpus corpus, Runner runner) throws CommandException {
        if (corpus.readable().isPresent()) {
            // The parts count all keys of the index.
            throw Errors.keyNotAllowed();
        }
        OptionReader words = new OptionReader(arguments.from(2));
        boolean isSearch = words.accept("SEARCH");
        if (!isSearch && !words.accept("AGGREGATE")) {
            throw new CommandException("No `SEARCH` or `AGGREGATE` provided");
        }
        boolean isLimited = words.accept("LIMITED");
        if (!words.accept("QUERY") || !words.hasNext()) {
            throw new CommandException("The QUERY keyword is expected");
        }
        List<Bytes> argv =
                new ArrayList<>(List.of(Bytes.utf8(isSearch ? "FT.SEARCH" : "FT.AGGREGATE"), arguments.at(1)));
        argv.addAll(arguments.from(isLimited ? 5 : 4));
        Arguments query = new Arguments(argv);
        if (!isSearch
                && argv.stream()
                        .skip(3)
                        .anyMatch(word -> Arguments.keyword(word).equals("WITHCURSOR"))) {
            throw new CommandException("FT.PROFILE does not support cursor");
        }
        long startNanos = System.nanoTime();
        Profile profile = new Profile(QueryPlan.of(query, corpus), corpus, isLimited);
        Reply parsing = millisSince(startNanos);
        startNanos = System.nanoTime();
        Reply results = runner.run(query);
        Reply total = millisSince(startNanos);
        Reply iterators = Limits.run(() -> profile.part(profile.plan.parsed().clause(), UnaryOperator.identity(), 0));
        return reply(
                results,
                List.of(
                        Map.entry(Reply.bulk("Total profile time"), total),
                        Map.entry(Reply.bulk("Parsing time"), parsing),
                        Map.entry(Reply.bulk("Iterators profile"), iterators)));
    }

    /** RESP2 has the form of Redis Stack 7.4, and RESP3 that of Redis 8, which clients recognize by its names. */
    private static Reply reply(Reply results, List<Map.Entry<Reply, Reply>> profile) {
        Reply.Versioned versions =
                results instanceof Reply.Versioned both ? both : new Reply.Versioned(results, results);
        return new Reply.Versioned(
                Reply.array(
                        versions.resp2(), Reply.array(profile, entry -> Reply.array(entry.getKey(), entry.getValue()))),
                Reply.map(
                        "Results Profile",
                        versions.resp3(),
                        Reply.map(
                                "Shards Coordinator",
                                Reply.array(new Reply.MapReply(profile)),
                                new Reply.MapReply(List.of()))));
    }

    /** @param inFields limits a clause to the fields that the enclosing ones name */
    private Reply part(Clause clause, UnaryOperator<Clause> inFields, int depth) throws IOException, CommandException {
        parts++;
        QueryPlan.Node node = plan.node(clause);
        long startNanos = System.nanoTime();
        Query query = new Compiler(corpus.searcher(), corpus.layout(), plan.options(), limits)
                .compile(inFields.apply(clause));
        Reply matches = new Reply.Int(corpus.searcher().count(query));
        Reply time = millisSince(startNanos);
        limits.checkDeadline();
        UnaryOperator<Clause> inner = clause instanceof Clause.InFields(BitSet fields, Clause _)
                ? child -> inFields.apply(new Clause.InFields(fields, child))
                : inFields;
        List<Reply> children = new ArrayList<>();
        for (Clause child : isLimited && depth > 0 ? List.<Clause>of() : node.children()) {
            if (parts < MAX_PARTS && !child.equals(Clause.OMITTED)) {
                children.add(part(child, inner, depth + 1));
            }
        }
        List<Map.Entry<Reply, Reply>> entries = new ArrayList<>(List.of(
                Map.entry(Reply.bulk("Type"), Reply.bulk(node.type())),
                Map.entry(Reply.bulk("Term"), Reply.bulk(node.label())),
                Map.entry(Reply.bulk("Time"), time),
                Map.entry(Reply.bulk("Counter"), matches)));
        if (!children.isEmpty()) {
            entries.add(Map.entry(Reply.bulk("Child iterators"), new Reply.Array(children)));
        }
        return new Reply.MapReply(entries);
    }

    private static Reply millisSince(long startNanos) {
        return new Reply.DoubleReply(Scores.format((System.nanoTime() - startNanos) / NANOS_PER_MILLI));
    }
}
