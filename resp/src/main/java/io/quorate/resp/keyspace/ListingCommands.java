package io.quorate.resp.keyspace;

import static io.quorate.redis.command.CommandFamily.LISTING;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.core.scan.CountScan;
import io.quorate.core.scan.DatabaseFilter;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.key.ListingCalls;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.scan.DatabaseScans;
import io.quorate.resp.scan.KeyCount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** Commands on the whole keyspace. */
public final class ListingCommands {
    /** KEYS is not refused below this size, however short memory is. Only a few run at a time. */
    private static final long UNCOUNTED_KEYS_BYTES = 21L << 20;

    /** The keys of a partition among which RANDOMKEY chooses. */
    private static final int SAMPLE_KEYS = 100;

    private ListingCommands() {}

    public static List<CommandSpec<Preparation>> all() {
        return List.of(
                alsoAtLeader("SCAN", ScanCommand::of),
                alsoAtLeader("KEYS", ListingCommands::keys),
                alsoAtLeader("DBSIZE", ListingCommands::size),
                LISTING.keyless("RANDOMKEY", 1, "Returns a random key.", (arguments, client) -> randomKey(client)),
                flush("FLUSHALL", "Deletes the keys of all databases."),
                flush("FLUSHDB", "Deletes the keys of the database."));
    }

    /** Inside a transaction, the leader runs the command if the database is in one partition. */
    private static CommandSpec<Preparation> alsoAtLeader(String name, Preparation direct) {
        CommandSpec<LeaderCommand> spec = ListingCalls.all().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        return spec.withHandler((arguments, client) ->
                !client.database().isSharded() && client.transaction().isPresent()
                        ? new Prepared.Keyed(spec, arguments, Optional.empty())
                        : direct.of(arguments, client));
    }

    private static CommandSpec<Preparation> flush(String name, String summary) {
        return CommandFamily.LISTING.row(name, -1, List.of("write"), 0, summary, FlushCommand::of);
    }

    private static Prepared randomKey(ClientState client) {
        DatabaseScans scans = client.scans(client.settings.slots());
        return Prepared.inTurn(client.registry.pages, client, callback -> {
            int partitions = scans.partitioning().partitions();
            randomKey(scans, ThreadLocalRandom.current().nextInt(partitions), Bytes.EMPTY, partitions, callback);
        });
    }

    /** Only a scan waits for its turn among the listings. */
    private static Prepared size(Arguments arguments, ClientState client) {
        Prepared.Exclusive scan = count(client, client.scans(client.settings.slots()));
        return new Prepared.Exclusive(callback -> KeyCount.maintained(
                client.gateway,
                List.of(client.database()),
                true,
                counts -> callback.accept(new Reply.Int(counts.getFirst().keys())),
                failure -> callback.accept(Errors.of(failure)),
                () -> scan.work().start(callback)));
    }

    public static Prepared.Exclusive count(ClientState client, DatabaseScans scans) {
        return Prepared.inTurn(client.registry.listings, client, callback -> {
            ScanDetail detail =
                    DatabaseFilter.detailToCount(client.gateway.service().level());
            CountScan scan = new CountScan(scans.partitioning(), Bytes.EMPTY, detail);
            scan.run(
                    scans::scan,
                    () -> callback.accept(
                            scan.failure().<Reply>map(Errors::of).orElseGet(() -> new Reply.Int(scan.count()))));
        });
    }

    private static Prepared keys(Arguments arguments, ClientState client) throws CommandException {
        Glob glob = new Glob(arguments.at(1));
        checkSpelling(glob, client);
        return keys(client, client.scans(client.settings.slots()), glob, Long.MAX_VALUE);
    }

    static void checkSpelling(Glob glob, ClientState client) throws CommandException {
        if (client.database().isForeign(glob.prefix())) {
            client.checkName(glob.prefix());
        }
    }

    public static Prepared keys(ClientState client, DatabaseScans scans, Glob glob, long limit) {
        Prepared.Work scan = callback -> new KeysScan(client, scans, glob, limit, callback).page(Bytes.EMPTY);
        return Prepared.inTurn(client.registry.listings, client, scan);
    }

    /** Collects the reply to KEYS page by page. */
    private static final class KeysScan {
        private final DatabaseScans scans;
        private final ClientState client;
        private final Glob glob;
        private final long limit;
        private final Consumer<Reply> callback;
        private final List<Reply> found = new ArrayList<>();
        private long bytes;

        KeysScan(ClientState client, DatabaseScans scans, Glob glob, long limit, Consumer<Reply> callback) {
            this.limit = limit;
            this.client = client;
            this.scans = scans;
            this.glob = glob;
            this.callback = reply -> {
                client.listingBytes = 0;
                callback.accept(reply);
            };
        }

        void page(Bytes from) {
            if (!scans.isPossible(glob.prefix())) {
                callback.accept(Reply.array());
                return;
            }
            scans.page(glob, from, outcome -> {
                switch (outcome) {
                    case ScanOutcome.NotServed failure -> callback.accept(Errors.of(failure));
                    case ScanOutcome.Page page ->
                        scans.forEachMatch(page.records(), glob, this::add, () -> next(page), callback);
                }
            });
        }

        private void add(KeyedRecord match) {
            found.add(new Reply.Bulk(match.key()));
            bytes += match.key().length() + Reply.ELEMENT_BYTES;
        }

        private void next(ScanOutcome.Page page) {
            client.listingBytes = bytes > UNCOUNTED_KEYS_BYTES ? bytes : 0;
            if (client.listingBytes > 0 && !client.memory.mayKeep()) {
                callback.accept(Errors.failure("OOM there are too many such keys: use SCAN, or raise CLIENT_MEMORY"));
            } else if (found.size() >= limit) {
                callback.accept(new Reply.Array(found.subList(0, (int) limit)));
            } else if (scans.isAbandoned()) {
                callback.accept(Errors.failure("ERR the client has gone"));
            } else {
                page.next().ifPresentOrElse(this::page, () -> callback.accept(new Reply.Array(found)));
            }
        }
    }

    /** Picks one of the first keys of a partition, or of the next one that has any. */
    private static void randomKey(DatabaseScans scans, int partition, Bytes from, int left, Consumer<Reply> callback) {
        if (left == 0) {
            callback.accept(Reply.NULL);
            return;
        }
        // The scan ends at the chosen key. If there are fewer, another choice among them keeps the chances equal.
        int limit = 1 + ThreadLocalRandom.current().nextInt(SAMPLE_KEYS);
        var some = new ScanRequest(partition, Bytes.EMPTY, from, limit, ScanRequest.MAX_BYTES, ScanDetail.KEYS);
        scans.scan(some, outcome -> {
            switch (outcome) {
                case ScanOutcome.NotServed failure -> callback.accept(Errors.of(failure));
                case ScanOutcome.Page page -> {
                    if (!page.records().isEmpty()) {
                        int size = page.records().size();
                        int index = size == limit
                                ? size - 1
                                : ThreadLocalRandom.current().nextInt(size);
                        callback.accept(new Reply.Bulk(page.records().get(index).key()));
                    } else if (page.next().isPresent()) {
                        randomKey(scans, partition, page.next().get(), left, callback);
                    } else {
                        int next = (partition + 1) % scans.partitioning().partitions();
                        randomKey(scans, next, Bytes.EMPTY, left - 1, callback);
                    }
                }
            }
        });
    }
}
