package io.quorate.resp.peers;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.message.PeerQuery;
import io.quorate.core.message.PeerQuery.Kind;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.core.redis.ScriptEngine.Program;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Makes the workers' script caches act as one. A new script is sent to the other workers, so that it outlives this one,
 * and a missing script is fetched from them, because this one may have restarted. Confined to the event loop.
 */
public final class SharedScripts {
    public static final String NOT_BUSY = "NOTBUSY No scripts in execution right now.";

    /** How many scripts are remembered as sent. A forgotten one is merely sent again. */
    private static final int MAX_SENT = 4_096;

    /** What a kill has found at a worker. Later constants take precedence, and the names are part of the wire format. */
    public enum Killed {
        NOTHING,
        /** Only a function runs where a script was to be killed, or the reverse. */
        OTHER_KIND,
        SOME
    }

    /** Stops the scripts or the functions that run at this worker's leaders. */
    public interface Killer {
        /** @param user whose scripts; empty for those of all users */
        Killed kill(boolean functions, Optional<String> user);
    }

    /** A function that runs as a long request. */
    public record Running(Bytes name, long millis) {}

    private static final Bytes FUNCTIONS = Bytes.utf8("FUNCTION");

    public final ScriptEngine engine;
    private final PeerQueries peers;
    private final SequencedSet<Bytes> sent = new LinkedHashSet<>();
    private Killer killer = (_, _) -> Killed.NOTHING;
    private Function<Optional<String>, Optional<Running>> running = _ -> Optional.empty();

    public SharedScripts(ScriptEngine engine, PeerQueries peers) {
        this.engine = engine;
        this.peers = peers;
        peers.serve(
                Kind.LOAD_SCRIPT,
                (_, source) -> Reply.flag(received(source.get(0)).isPresent()));
        peers.serve(
                Kind.FETCH_SCRIPT,
                (_, arguments) -> arguments.size() > 1
                        ? killHere(arguments)
                        : engine.find(arguments.get(0))
                                .<Reply>map(program -> new Reply.Bulk(program.source()))
                                .orElse(Reply.NULL));
        peers.serve(Kind.HAS_SCRIPTS, (_, sha1s) -> new Reply.Array(cached(sha1s)));
        peers.serve(Kind.FLUSH_SCRIPTS, (_, _) -> flushHere());
        peers.serve(
                Kind.RUNNING_FUNCTION,
                (_, user) -> running.apply(user.stream().findFirst().flatMap(Bytes::asUtf8))
                        .map(found -> Reply.array(new Reply.Bulk(found.name()), new Reply.Int(found.millis())))
                        .orElse(Reply.NULL));
    }

    private Optional<Program> received(Bytes source) {
        try {
            Program program = engine.load(source);
            markSent(program);
            return Optional.of(program);
        } catch (CommandException doesNotCompile) {
            return Optional.empty();
        }
    }

    /** Returns whether the script had not been sent before. */
    private boolean markSent(Program program) {
        boolean isNew = sent.add(program.sha1());
        if (sent.size() > MAX_SENT) {
            sent.removeFirst();
        }
        return isNew;
    }

    /** Sends a new script to the other workers, without waiting for them. */
    public void shareIfNew(Program program) {
        if (markSent(program)) {
            peers.broadcast(new PeerQuery(Kind.LOAD_SCRIPT, List.of(program.source())));
        }
    }

    /** Sends a script to the other workers, and calls back once those that can be reached have it. */
    public void share(Program program, Runnable callback) {
        markSent(program);
        peers.queryConnected(new PeerQuery(Kind.LOAD_SCRIPT, List.of(program.source())), _ -> callback.run());
    }

    /** Looks for a script at the other workers, and caches it. A library is no script. */
    public void fetch(Bytes sha1, Consumer<Optional<Program>> callback) {
        peers.queryConnected(
                new PeerQuery(Kind.FETCH_SCRIPT, List.of(sha1)),
                replies -> callback.accept(replies.values().stream()
                        .filter(Reply.Bulk.class::isInstance)
                        .findFirst()
                        .flatMap(source -> received(((Reply.Bulk) source).bytes()))
                        .or(() -> engine.find(sha1))
                        .filter(program -> program.library().isEmpty())));
    }

    /** Calls back with 1 for each script that {@link #fetch} would find, and 0 for the others. */
    public void exist(List<Bytes> sha1s, Consumer<Reply> callback) {
        List<Reply> flags = new ArrayList<>(cached(sha1s));
        if (!flags.contains(Reply.ZERO)) {
            callback.accept(new Reply.Array(flags));
            return;
        }
        peers.queryConnected(new PeerQuery(Kind.HAS_SCRIPTS, sha1s), replies -> {
            for (Reply reply : replies.values()) {
                if (reply instanceof Reply.Array(List<Reply> theirs) && theirs.size() == flags.size()) {
                    for (int at = 0; at < flags.size(); at++) {
                        flags.set(at, theirs.get(at).equals(Reply.ONE) ? Reply.ONE : flags.get(at));
                    }
                }
            }
            callback.accept(new Reply.Array(flags));
        });
    }

    private List<Reply> cached(List<Bytes> sha1s) {
        return sha1s.stream()
                .map(sha1 -> Reply.flag(engine.find(sha1).isPresent()))
                .toList();
    }

    public void onKill(Killer newKiller) {
        killer = newKiller;
    }

    /**
     * SCRIPT KILL or FUNCTION KILL, for all workers.
     *
     * @param command SCRIPT or FUNCTION
     * @param user see {@link Killer#kill}
     */
    public void kill(String command, Optional<String> user, Consumer<Reply> callback) {
        List<Bytes> arguments = new ArrayList<>(List.of(Bytes.EMPTY, Bytes.utf8(command)));
        user.map(Bytes::utf8).ifPresent(arguments::add);
        Reply here = killHere(arguments);
        peers.queryAll(
                new PeerQuery(Kind.FETCH_SCRIPT, arguments),
                replies -> {
                    Predicate<Killed> isFound = killed -> here.equals(reply(killed)) || replies.contains(reply(killed));
                    if (isFound.test(Killed.SOME)) {
                        return Reply.OK;
                    }
                    return Errors.failure(
                            isFound.test(Killed.OTHER_KIND)
                                    ? "BUSY Redis is busy running a script. You can only call "
                                            + (command.equals("SCRIPT") ? "FUNCTION" : "SCRIPT") + " KILL."
                                    : NOT_BUSY);
                },
                callback);
    }

    private Reply killHere(List<Bytes> arguments) {
        return reply(killer.kill(
                arguments.get(1).equals(FUNCTIONS),
                arguments.stream().skip(2).findFirst().flatMap(Bytes::asUtf8)));
    }

    private static Reply reply(Killed killed) {
        return new Reply.Simple(killed.name());
    }

    /** @param finder returns the oldest function at this worker's leaders, of one user or of all */
    public void onStats(Function<Optional<String>, Optional<Running>> finder) {
        running = finder;
    }

    /** Calls back with the oldest function, of one user or of all, at the workers that answer. */
    public void running(Optional<String> user, Consumer<Optional<Running>> callback) {
        peers.queryConnected(
                _ -> peers.level() >= FeatureLevel.V0_7,
                new PeerQuery(
                        Kind.RUNNING_FUNCTION, user.map(Bytes::utf8).stream().toList()),
                replies -> callback.accept(Stream.concat(
                                running.apply(user).stream(),
                                replies.values().stream().flatMap(SharedScripts::running))
                        .max(Comparator.comparingLong(Running::millis))));
    }

    private static Stream<Running> running(Reply reply) {
        return reply instanceof Reply.Array(List<Reply> items)
                        && items.size() == 2
                        && items.get(0) instanceof Reply.Bulk(Bytes name)
                        && items.get(1) instanceof Reply.Int(long millis)
                ? Stream.of(new Running(name, millis))
                : Stream.empty();
    }

    /** Empties the cache of every worker. */
    public void flush(Consumer<Reply> callback) {
        Reply flushed = flushHere();
        peers.queryAll(new PeerQuery(Kind.FLUSH_SCRIPTS, List.of()), _ -> flushed, callback);
    }

    private Reply flushHere() {
        engine.flush();
        sent.clear();
        return Reply.OK;
    }
}
