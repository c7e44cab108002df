package io.quorate.redis.collection;

import io.quorate.api.Bytes;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.StoredSortedSet.Entry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Calls of ZADD or ZINCRBY on one key, whose changes are stored together. */
public final class SortedSetAddition {

    enum Option {
        NX,
        XX,
        GT,
        LT,
        CH,
        INCR
    }

    private static final List<String> OPTIONS =
            EnumSet.allOf(Option.class).stream().map(Option::name).toList();

    /** Bounds the memory of the changes that are not stored yet. */
    private static final int MAX_PENDING = 4_096;

    private record Call(Set<Option> options, List<Entry> entries) {}

    private final StoredSortedSet set;

    /** By member, in the order of their first change. */
    private final Map<Bytes, Entry> pending = new LinkedHashMap<>();

    private boolean hasNan;

    // Those of the current call.
    private long added;
    private long updated;
    private Optional<Double> result = Optional.empty();

    private SortedSetAddition(StoredSortedSet set) {
        this.set = set;
    }

    static Reply run(Arguments arguments, Keyspace keyspace, Option... implied) throws CommandException {
        return runAll(List.of(arguments), keyspace, implied).getFirst();
    }

    /** Returns a handler that runs all these calls of a command and replies with an array; empty for other commands. */
    public static Optional<LeaderCommand> together(String name, List<Arguments> calls) {
        Option[] implied = name.equals("ZINCRBY") ? new Option[] {Option.INCR} : new Option[0];
        return name.equals("ZADD") || implied.length > 0
                ? Optional.of((_, keyspace) ->
                        keyspace.budget().endCommand(new Reply.Array(runAll(calls, keyspace, implied))))
                : Optional.empty();
    }

    /** If one call fails, none has an effect. */
    private static List<Reply> runAll(List<Arguments> commands, Keyspace keyspace, Option... implied)
            throws CommandException {
        List<Call> calls = new ArrayList<>(commands.size());
        for (Arguments arguments : commands) {
            calls.add(parse(arguments, implied));
        }
        Bytes key = commands.getFirst().at(1);
        SortedSetAddition addition = new SortedSetAddition(StoredSortedSet.open(keyspace, key));
        for (Arguments arguments : commands) {
            Elements.checkLengths(arguments.from(2), keyspace);
        }
        List<Reply> replies = new ArrayList<>(calls.size());
        List<String> events = new ArrayList<>(calls.size());
        PageUnavailable.forEach(calls, call -> replies.add(addition.run(call, events)));
        addition.store();
        if (addition.hasNan) {
            throw new CommandException("ERR resulting score is not a number (NaN)");
        }
        if (!events.isEmpty()) {
            keyspace.save(key, addition.set.stored(), events.toArray(new String[0]));
        }
        return replies;
    }

    private Reply run(Call call, List<String> events) {
        added = 0;
        updated = 0;
        result = Optional.empty();
        PageUnavailable.forEach(call.entries(), entry -> add(entry, call.options()));
        boolean increments = call.options().contains(Option.INCR);
        if (added + updated > 0) {
            events.add(increments ? "zincr" : "zadd");
        }
        hasNan |= result.isPresent() && result.get().isNaN();
        return increments
                ? result.filter(_ -> !hasNan).map(Scores::reply).orElse(Reply.NULL)
                : new Reply.Int(added + (call.options().contains(Option.CH) ? updated : 0));
    }

    private static Call parse(Arguments arguments, Option... implied) throws CommandException {
        Set<Option> options = EnumSet.noneOf(Option.class);
        Collections.addAll(options, implied);
        int first = 2;
        while (first < arguments.count()
                && !arguments.at(first).isEmpty()
                && arguments.at(first).at(0) > '9'
                && OPTIONS.contains(arguments.keyword(first))) {
            options.add(Option.valueOf(arguments.keyword(first++)));
        }
        check(options, arguments.count() - first);
        List<Entry> entries = new ArrayList<>((arguments.count() - first) / 2);
        for (int index = first; index < arguments.count(); index += 2) {
            entries.add(new Entry(arguments.at(index + 1), Scores.parse(arguments.at(index), Errors.NOT_A_FLOAT)));
        }
        return new Call(options, entries);
    }

    private static void check(Set<Option> options, int argumentCount) throws CommandException {
        if (argumentCount == 0 || argumentCount % 2 != 0) {
            throw Errors.syntax();
        }
        if (options.contains(Option.NX) && options.contains(Option.XX)) {
            throw new CommandException("ERR XX and NX options at the same time are not compatible");
        }
        if ((options.contains(Option.NX) ? 1 : 0)
                        + (options.contains(Option.GT) ? 1 : 0)
                        + (options.contains(Option.LT) ? 1 : 0)
                > 1) {
            throw new CommandException("ERR GT, LT, and/or NX options at the same time are not compatible");
        }
        if (options.contains(Option.INCR) && argumentCount > 2) {
            throw new CommandException("ERR INCR option supports a single increment-element pair");
        }
    }

    private void change(Entry changed) {
        pending.put(changed.member(), changed);
        if (pending.size() == MAX_PENDING) {
            store();
        }
    }

    private void store() {
        if (!pending.isEmpty()) {
            List<Entry> entries = List.copyOf(pending.values());
            pending.clear();
            set.putAll(entries);
        }
    }

    private void add(Entry given, Set<Option> options) {
        Entry earlier = pending.get(given.member());
        Optional<Double> before = earlier == null ? set.score(given.member()) : Optional.of(earlier.score() + 0.0);
        if (options.contains(before.isPresent() ? Option.NX : Option.XX)) {
            return;
        }
        double score = given.score();
        if (before.isEmpty()) {
            change(given);
            added++;
        } else {
            double old = before.get();
            score = options.contains(Option.INCR) ? old + score : score;
            if ((options.contains(Option.GT) && score <= old) || (options.contains(Option.LT) && score >= old)) {
                return;
            }
            if (score < old || score > old) {
                change(new Entry(given.member(), score));
                updated++;
            }
        }
        result = Optional.of(score);
    }
}
