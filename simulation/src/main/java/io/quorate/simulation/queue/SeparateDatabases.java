package io.quorate.simulation.queue;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Writes, flushes and lists the same names in two databases of one partition, among them those that need an escape. A reader
 * must find only what was written to its database under that name, and just what one entry of the log holds.
 */
public final class SeparateDatabases extends DatabaseClient {
    private static final double SHARE = 0.03;

    /** In ascending order. */
    private static final List<String> NAMES = List.of("", ".quorate-search-indexes", "a", "{z}");

    private final List<Database> databases;
    private int lastToken;

    public SeparateDatabases(SimulatedCluster cluster, ReplicaChecks invariants) {
        super(cluster, invariants, SHARE, Feature.PIPELINES, Feature.UPGRADE);
        this.databases = Database.UNSHARDED.reversed().stream()
                .filter(database -> database.partition(cluster.topology().partitioning()) == partition)
                .limit(2)
                .toList();
    }

    @Override
    public void operate(SimulatedWorker worker, boolean faultFree) {
        Database database = time.any(databases);
        String name = time.any(NAMES);
        String set = "SET " + name + " " + owner(database, name) + ++lastToken;
        RedisBatch write =
                time.chance(0.1) ? batch(database, InternalCommands.FLUSH, true) : write(database, List.of(set), false);
        send(worker, write, _ -> read(time.any(databases)));
    }

    private static String owner(Database database, String name) {
        return database.code() + "/" + NAMES.indexOf(name) + "/";
    }

    private void read(Database database) {
        long startIndex = log.last();
        List<String> commands = Stream.concat(
                        Stream.of("KEYS *"), NAMES.stream().map(name -> "GET " + name))
                .toList();
        send(batch(database, transaction(commands, false), false), outcome -> {
            if (replyOf(outcome) instanceof Reply.Array(List<Reply> replies)
                    && LongStream.rangeClosed(startIndex, log.last())
                            .noneMatch(index -> replies.equals(expected(database, index)))) {
                throw violation(Invariant.LINEARIZABLE, "a read of " + database + " returned " + replies);
            }
        });
    }

    private List<Reply> expected(Database database, long index) {
        List<String> present = NAMES.stream()
                .filter(name -> !value(database, name, index).equals(Reply.NULL))
                .toList();
        return Stream.concat(
                        Stream.of(Reply.array(present, name -> new Reply.Bulk(Bytes.utf8(name)))),
                        NAMES.stream().map(name -> value(database, name, index)))
                .toList();
    }

    private Reply value(Database database, String name, long index) {
        return log.visible(key(database, name), index)
                .map(record -> record.value().bytes())
                .filter(value -> value.startsWith(Bytes.utf8(owner(database, name))))
                .<Reply>map(Reply.Bulk::new)
                .orElse(Reply.NULL);
    }
}
