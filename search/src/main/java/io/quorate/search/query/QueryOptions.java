package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.redis.search.Language;
import io.quorate.redis.search.OptionReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The options that {@code FT.SEARCH} and {@code FT.AGGREGATE} share, and that say how a query string is read and scored. */
public final class QueryOptions {

    public static final int MAX_DIALECT = 4;

    final Map<Bytes, Bytes> parameters = new HashMap<>();

    /** The filters that options add to the query. */
    final List<Clause> filters = new ArrayList<>();

    Optional<List<Bytes>> fields = Optional.empty();
    Optional<Language> language = Optional.empty();
    /** The default of the version that Quorate reports, by which clients know what to expect. */
    Scoring scoring = Scoring.TFIDF;

    int slop = -1;
    boolean isInOrder;
    boolean isVerbatim;
    boolean keepsStopWords;
    long timeoutMillis;
    private int dialect = 1;

    /** Consumes the next option if it is one of these. */
    public boolean accept(OptionReader options) throws CommandException {
        if (options.accept("DIALECT")) {
            double given = OptionReader.number(options.next("DIALECT"));
            if (given != Math.rint(given) || given < 1 || given > MAX_DIALECT) {
                throw new CommandException("DIALECT requires a non negative integer >=1 and <= " + MAX_DIALECT);
            }
            dialect = (int) given;
        } else if (options.accept("PARAMS")) {
            addParameters(options.counted("PARAMS"));
        } else if (options.accept("TIMEOUT")) {
            timeoutMillis = options.integer("TIMEOUT", 0, Long.MAX_VALUE);
        } else if (options.accept("SCORER")) {
            scoring = Scoring.named(options.next("SCORER"));
        } else if (options.accept("LANGUAGE")) {
            language = Optional.of(Language.read(options, "No such language"));
        } else if (options.accept("SLOP")) {
            slop = (int) options.integer("SLOP", -1, Integer.MAX_VALUE);
        } else if (options.accept("INFIELDS")) {
            fields = Optional.of(options.counted("INFIELDS")).filter(names -> !names.isEmpty());
        } else if (options.accept("INKEYS")) {
            filters.add(new Clause.Keys(options.counted("INKEYS")));
        } else if (options.accept("INORDER")) {
            isInOrder = true;
        } else if (options.accept("VERBATIM")) {
            isVerbatim = true;
        } else if (options.accept("NOSTOPWORDS")) {
            keepsStopWords = true;
        } else {
            return false;
        }
        return true;
    }

    private void addParameters(List<Bytes> pairs) throws CommandException {
        if (pairs.isEmpty() || pairs.size() % 2 != 0) {
            throw new CommandException("Parameters must be specified in PARAM VALUE pairs");
        }
        for (int index = 0; index < pairs.size(); index += 2) {
            if (parameters.put(pairs.get(index), pairs.get(index + 1)) != null) {
                throw new CommandException("Duplicate parameter `" + Errors.abbreviate(pairs.get(index)) + "`");
            }
        }
    }

    public int dialect() {
        return dialect;
    }
}
