package io.quorate.resp.pubsub;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.PeerQuery;
import io.quorate.core.message.PeerQuery.Kind;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.Reply;
import io.quorate.resp.peers.PeerQueries;
import io.quorate.resp.peers.Scheduler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The numbers of subscribers in the cluster. A leader must answer PUBLISH at once, so each worker sends its counts to the
 * others whenever they change. PUBSUB queries the workers instead, and is exact. Confined to the event loop.
 */
public final class SubscriptionCounts {
    /** The most steps of pattern matching for one PUBSUB CHANNELS, and for the replies to PUBLISH within one period. */
    private static final long MAX_STEPS = 16 << 20;

    /** What a lookup in a {@link PatternIndex} costs, and what parsing costs for each byte of a pattern. */
    private static final int SETUP_STEPS = 8;

    /** What a match costs before its first step. */
    private static final int MATCH_STEPS = 64;

    private static final long PERIOD_NANOS = 50 * Now.NANOS_PER_MILLI;

    /** The least memory for subscriptions. */
    private static final long MIN_BYTES = 40 << 20;

    /** The memory of the topics in one message. */
    private static final long MESSAGE_BYTES = 1 << 20;

    /** The pause between the messages to a worker that needs all counts. */
    private static final long RESEND_PAUSE_MILLIS = 10;

    /** The most names in a worker's answer to PUBSUB CHANNELS, which are sorted on the event loop. */
    private static final int MAX_LISTED = 131_072;

    /** The counts of one worker. */
    private static final class Table {
        final Map<Topic, Integer> counts = new HashMap<>();
        final Map<Topic, Integer> patterns = new LinkedHashMap<>();
        final PatternIndex index = new PatternIndex();
        long memoryBytes;

        Map<Topic, Integer> of(Topic.Kind kind) {
            return kind == Topic.Kind.PATTERN ? patterns : counts;
        }

        void put(Topic topic, int count) {
            Integer before = count == 0
                    ? of(topic.kind()).remove(topic)
                    : of(topic.kind()).put(topic, count);
            int added = Integer.signum(count) - (before == null ? 0 : 1);
            memoryBytes += added * topic.memoryBytes();
            if (topic.kind() == Topic.Kind.PATTERN && added > 0) {
                index.add(topic);
            } else if (topic.kind() == Topic.Kind.PATTERN && added < 0) {
                index.remove(topic);
            }
        }

        int count(Topic topic) {
            return of(topic.kind()).getOrDefault(topic, 0);
        }
    }

    private final PeerQueries peers;
    private final Scheduler scheduler;

    /** The memory for the subscriptions of one worker. Those of a larger worker are counted only up to it. */
    final long maxBytes;

    private final Map<String, Iterator<Topic>> resending = new HashMap<>();
    private final Table local = new Table();
    private final Map<String, Table> remote = new HashMap<>();
    private final List<Topic> unshared = new ArrayList<>();
    private final List<Runnable> waiting = new ArrayList<>();
    private long periodStartNanos;
    private long steps;

    public SubscriptionCounts(PeerQueries peers, Scheduler scheduler, long maxBytes) {
        this.maxBytes = Math.max(MIN_BYTES, maxBytes);
        this.peers = peers;
        this.scheduler = scheduler;
        this.periodStartNanos = scheduler.nanos();
        peers.onMissed(worker -> {
            List<Topic> all = new ArrayList<>(local.patterns.keySet());
            all.addAll(local.counts.keySet());
            Iterator<Topic> topics = all.iterator();
            resending.put(worker, topics);
            resend(worker, Kind.ALL_COUNTS, topics);
        });
        peers.serve(Kind.CHANGED_COUNTS, this::received);
        peers.serve(Kind.ALL_COUNTS, (worker, pairs) -> {
            remote.keySet().removeIf(each -> each.equals(worker) || !peers.isRegistered(each));
            return received(worker, pairs);
        });
        peers.serve(Kind.SUBSCRIBERS, (_, topics) -> localCounts(topics));
        peers.serve(Kind.TOPICS, (_, filter) -> matching(Topic.decode(filter.get(0))));
    }

    /** The number of this worker's patterns, or of its channels of both kinds. */
    public int countLocal(Topic.Kind kind) {
        return local.of(kind).size();
    }

    private void resend(String worker, Kind kind, Iterator<Topic> topics) {
        if (topics.equals(resending.get(worker)) && peers.isConnected(worker)) {
            peers.sendOneWay(worker, query(kind, topics));
            if (topics.hasNext()) {
                scheduler.after(RESEND_PAUSE_MILLIS, () -> resend(worker, Kind.CHANGED_COUNTS, topics));
                return;
            }
        }
        resending.remove(worker, topics);
    }

    /** Returns the current counts of as many topics as fit into one message. */
    private PeerQuery query(Kind kind, Iterator<Topic> topics) {
        List<Bytes> pairs = new ArrayList<>();
        for (long bytes = 0; bytes < MESSAGE_BYTES && topics.hasNext(); ) {
            Topic topic = topics.next();
            pairs.add(topic.encode());
            pairs.add(Bytes.utf8(Integer.toString(local.count(topic))));
            bytes += topic.memoryBytes();
        }
        return new PeerQuery(kind, pairs);
    }

    private Reply received(String worker, List<Bytes> pairs) {
        Table table = remote.computeIfAbsent(worker, _ -> new Table());
        for (int at = 0; at < pairs.size(); at += 2) {
            Topic topic = Topic.decode(pairs.get(at));
            if (table.memoryBytes < maxBytes || table.count(topic) > 0) {
                table.put(topic, Integer.parseInt(pairs.get(at + 1).toString()));
            }
        }
        return Reply.OK;
    }

    /** Records the number of this worker's subscribers of a topic. The changes of one iteration are sent together. */
    void changed(Topic topic, int count) {
        local.put(topic, count);
        if (unshared.isEmpty()) {
            scheduler.after(0, this::share);
        }
        unshared.add(topic);
    }

    /** Calls back once the workers that can be reached have received the changes of this iteration. */
    void whenShared(Runnable callback) {
        if (unshared.isEmpty()) {
            callback.run();
        } else {
            waiting.add(callback);
        }
    }

    private void share() {
        // A worker that connects later gets all counts.
        Iterator<Topic> topics = peers.hasConnections() ? unshared.iterator() : Collections.emptyIterator();
        PeerQuery query = query(Kind.CHANGED_COUNTS, topics);
        while (topics.hasNext()) {
            peers.broadcast(query);
            query = query(Kind.CHANGED_COUNTS, topics);
        }
        List<Runnable> callbacks = List.copyOf(waiting);
        unshared.clear();
        waiting.clear();
        peers.queryConnected(query, _ -> callbacks.forEach(Runnable::run));
    }

    /** Returns a copy of this worker's patterns that may match a channel. */
    List<Topic> localCandidates(Bytes channel) {
        if (local.patterns.isEmpty()) {
            return List.of();
        }
        List<Topic> patterns = new ArrayList<>();
        local.index.candidates(channel).forEach(patterns::addAll);
        return List.copyOf(patterns);
    }

    /** Returns how many subscriptions a message reaches. Patterns are left out while they exceed {@link #MAX_STEPS}. */
    public long countReceivers(Bytes channel, boolean isShard) {
        if (scheduler.nanos() - periodStartNanos > PERIOD_NANOS) {
            periodStartNanos = scheduler.nanos();
            steps = 0;
        }
        Topic topic = Topic.channel(channel, isShard);
        long sum = countReceivers(local, topic);
        for (Map.Entry<String, Table> worker : remote.entrySet()) {
            sum += peers.isConnected(worker.getKey()) ? countReceivers(worker.getValue(), topic) : 0;
        }
        return sum;
    }

    private long countReceivers(Table table, Topic channel) {
        long sum = table.count(channel);
        if (channel.kind() != Topic.Kind.CHANNEL || table.patterns.isEmpty() || steps > MAX_STEPS) {
            return sum;
        }
        steps += SETUP_STEPS * table.index.lookups(channel.name());
        for (Set<Topic> group : table.index.candidates(channel.name())) {
            for (Iterator<Topic> patterns = group.iterator(); patterns.hasNext() && steps <= MAX_STEPS; ) {
                Topic pattern = patterns.next();
                Glob glob = new Glob(pattern.name());
                sum += glob.matches(channel.name()) ? table.count(pattern) : 0;
                steps += MATCH_STEPS + (long) SETUP_STEPS * pattern.name().length() + glob.steps();
            }
        }
        return sum;
    }

    /** Returns the number of a topic's subscribers, as far as this worker knows. */
    public long countKnown(Topic topic) {
        return knownTables().mapToLong(table -> table.count(topic)).sum();
    }

    /** Returns the topics that this worker knows of, once for each worker. Both kinds of channels come together. */
    public Stream<Topic> known(Topic.Kind kind) {
        return knownTables().flatMap(table -> table.of(kind).keySet().stream());
    }

    private Stream<Table> knownTables() {
        return Stream.concat(
                Stream.of(local),
                remote.keySet().stream().filter(peers::isConnected).map(remote::get));
    }

    /** Replies with each channel's name and the number of its subscribers that the port reports. */
    public void subscribers(PortView view, Topic.Kind kind, List<Topic> channels, Consumer<Reply> callback) {
        Predicate<String> workers = view.workers(kind);
        List<Bytes> encoded = channels.stream().map(Topic::encode).toList();
        peers.query(
                workers,
                new PeerQuery(Kind.SUBSCRIBERS, encoded),
                replies -> {
                    List<Reply> all = new ArrayList<>(replies);
                    if (workers.test(peers.self)) {
                        all.add(localCounts(encoded));
                    }
                    List<Reply> pairs = new ArrayList<>();
                    for (int at = 0; at < channels.size(); at++) {
                        Bytes name = channels.get(at).name();
                        pairs.add(new Reply.Bulk(name));
                        pairs.add(new Reply.Int(view.reports(kind, name) ? sum(all, at) : 0));
                    }
                    return new Reply.Array(pairs);
                },
                callback);
    }

    private Reply localCounts(List<Bytes> encodedTopics) {
        return Reply.array(encodedTopics, topic -> new Reply.Int(local.count(Topic.decode(topic))));
    }

    private static long sum(List<Reply> counts, int at) {
        return counts.stream()
                .mapToLong(reply -> ((Reply.Int) items(reply).get(at)).number())
                .sum();
    }

    /** Finds the names of the port's topics of the filter's kind that match its name, and replies with their summary. */
    public void topics(
            PortView view, Topic filter, Function<SortedSet<Bytes>, Reply> summary, Consumer<Reply> callback) {
        Predicate<String> workers = view.workers(filter.kind());
        Reply own = workers.test(peers.self) ? matching(filter) : Reply.array();
        if (own instanceof Reply.ErrorReply) {
            callback.accept(own);
            return;
        }
        peers.query(
                workers,
                new PeerQuery(Kind.TOPICS, List.of(filter.encode())),
                replies -> summary.apply(Stream.concat(Stream.of(own), replies.stream())
                        .flatMap(reply -> items(reply).stream())
                        .map(name -> ((Reply.Bulk) name).bytes())
                        .filter(name -> view.reports(filter.kind(), name))
                        .collect(Collectors.toCollection(TreeSet::new))),
                callback);
    }

    private static List<Reply> items(Reply reply) {
        return ((Reply.Array) reply).items();
    }

    private Reply matching(Topic filter) {
        Glob pattern = new Glob(filter.name());
        List<Reply> names = new ArrayList<>();
        for (Topic topic : local.of(filter.kind()).keySet()) {
            if (topic.kind() == filter.kind() && pattern.matches(topic.name())) {
                names.add(new Reply.Bulk(topic.name()));
            }
            if (pattern.steps() > MAX_STEPS || pattern.hasGivenUp()) {
                return Errors.failure(Glob.TOO_SLOW);
            }
        }
        return names.size() > MAX_LISTED
                ? Errors.failure("ERR more than " + MAX_LISTED + " channels of a worker match; use a narrower pattern")
                : new Reply.Array(names);
    }
}
