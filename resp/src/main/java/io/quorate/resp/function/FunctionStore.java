package io.quorate.resp.function;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.message.PeerQuery;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.redis.rdb.Payload;
import io.quorate.resp.execution.GatewayClient;
import io.quorate.resp.peers.PeerQueries;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads and changes the cluster's libraries, which are one internal record. A worker uses its copy under a lease. A change
 * is acknowledged once all other workers have given up their leases, or those have expired. Confined to the event loop.
 */
public final class FunctionStore {
    private static final long LEASE_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    /** The lease, and a margin for clocks that run at different rates. */
    private static final long OUTWAIT_MILLIS = 1_100;

    /** The attempts of a change that others keep overtaking. */
    private static final int MAX_ATTEMPTS = 64;

    public interface Edit {
        Libraries apply(Libraries current) throws CommandException;
    }

    private record Version(Bytes revision, Libraries libraries) {}

    private Version known = new Version(Bytes.EMPTY, Libraries.NONE);
    private long leaseStartNanos = System.nanoTime() - LEASE_NANOS;
    private long invalidations;
    private boolean isRenewing;

    /** Returns the libraries while the lease holds, and renews it in time. */
    public Optional<Libraries> cached(GatewayClient gateway) {
        long ageNanos = System.nanoTime() - leaseStartNanos;
        if (ageNanos >= LEASE_NANOS) {
            return Optional.empty();
        }
        if (ageNanos > LEASE_NANOS / 2 && !isRenewing) {
            isRenewing = true;
            fetch(gateway, _ -> isRenewing = false, _ -> isRenewing = false);
        }
        return Optional.of(known.libraries());
    }

    public Reply invalidate() {
        invalidations++;
        leaseStartNanos = System.nanoTime() - LEASE_NANOS;
        return Reply.OK;
    }

    public void read(GatewayClient gateway, Consumer<Libraries> then, Consumer<Reply> onError) {
        fetch(gateway, version -> then.accept(version.libraries()), onError);
    }

    private void fetch(GatewayClient gateway, Consumer<Version> then, Consumer<Reply> onError) {
        long startNanos = System.nanoTime();
        long invalidationsBefore = invalidations;
        Version before = known;
        swap(gateway, before.revision(), Optional.empty(), reply -> {
            try {
                Version current = reply.equals(Reply.OK)
                        ? before
                        : decode(reply, gateway.settings.shared().scripts().engine);
                if (invalidations == invalidationsBefore && startNanos - leaseStartNanos > 0) {
                    known = current;
                    leaseStartNanos = startNanos;
                }
                then.accept(current);
            } catch (CommandException failure) {
                onError.accept(failure.reply());
            }
        });
    }

    private static Version decode(Reply reply, ScriptEngine engine) throws CommandException {
        if (!(reply instanceof Reply.Array(List<Reply> parts))) {
            throw new CommandException(((Reply.ErrorReply) reply).text());
        }
        Bytes dump = ((Reply.Bulk) parts.getLast()).bytes();
        try {
            // Release 0.4.0 accepted any value over HTTP. The next change replaces it.
            return new Version(
                    ((Reply.Bulk) parts.getFirst()).bytes().compact(),
                    Payload.isIntact(dump)
                            ? Libraries.NONE.with(FunctionDump.decode(dump), false, engine)
                            : Libraries.NONE);
        } catch (CommandException overwritten) {
            throw new CommandException("ERR the stored libraries are invalid: replace them with PUT /functions");
        }
    }

    /** Calls back with OK or an error. */
    public void change(GatewayClient gateway, Edit edit, Consumer<Reply> callback) {
        attempt(gateway, edit, 1, callback);
    }

    private void attempt(GatewayClient gateway, Edit edit, int number, Consumer<Reply> callback) {
        Consumer<Reply> swapped = reply -> {
            if (reply.equals(Reply.OK)) {
                revokeLeases(gateway, () -> callback.accept(reply));
            } else if (reply instanceof Reply.ErrorReply) {
                callback.accept(reply);
            } else if (number < MAX_ATTEMPTS) {
                attempt(gateway, edit, number + 1, callback);
            } else {
                callback.accept(Errors.failure("TRYAGAIN other clients keep changing the libraries"));
            }
        };
        fetch(
                gateway,
                current -> {
                    try {
                        Libraries next = edit.apply(current.libraries());
                        // The instances of an application often load the same library at once.
                        if (next.dump().equals(current.libraries().dump())) {
                            swapped.accept(Reply.OK);
                        } else {
                            swap(
                                    gateway,
                                    current.revision(),
                                    Optional.of(next.programs().isEmpty() ? Bytes.EMPTY : next.dump()),
                                    swapped);
                        }
                    } catch (CommandException refused) {
                        callback.accept(refused.reply());
                    }
                },
                callback);
    }

    private void revokeLeases(GatewayClient gateway, Runnable then) {
        invalidate();
        PeerQueries peers = gateway.settings.shared().peers();
        peers.queryConnected(new PeerQuery(PeerQuery.Kind.FUNCTIONS_CHANGED, List.of()), replies -> {
            boolean haveAll = gateway.map().workers().keySet().stream()
                    .allMatch(worker -> worker.equals(peers.self) || replies.containsKey(worker));
            gateway.after(haveAll ? 0 : OUTWAIT_MILLIS, then);
        });
    }

    private static void swap(
            GatewayClient gateway, Bytes revision, Optional<Bytes> replacement, Consumer<Reply> callback) {
        Partitioning partitioning = gateway.partitioning().orElseThrow();
        var request = RedisBatch.of(
                partitioning.of(InternalRecord.FUNCTIONS.in(Database.SHARDED)),
                partitioning.partitions(),
                replacement.isPresent(),
                List.of(InternalCommands.swapFunctions(revision, replacement)));
        gateway.run(request, outcome -> callback.accept(GatewayClient.reply(outcome, 0)));
    }
}
