package io.quorate.resp.client;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget;
import io.quorate.platform.heap.ClientMemory;
import io.quorate.resp.protocol.CommandDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Commands between MULTI and EXEC. */
public final class Transaction {
    /** The memory of a watched key or a queued command, in addition to its arguments. */
    static final int ENTRY_BYTES = 128;

    public final List<Prepared> commands = new ArrayList<>();
    private long replyBytes;
    long memoryBytes;
    private boolean aborted;

    /** The client's number of the database at MULTI. A queued SELECT applies to the commands that are queued after it. */
    final int database;

    private boolean selects;

    Transaction(int database) {
        this.database = database;
    }

    /** Whether it has a SELECT of another database. */
    public boolean selects() {
        return selects;
    }

    public long memoryBytes() {
        return memoryBytes;
    }

    public boolean isAborted() {
        return aborted;
    }

    /** Also frees the commands, none of which will run. */
    public void abort() {
        aborted = true;
        commands.clear();
        memoryBytes = 0;
    }

    /** Queues a command, or returns the error for the limit that it exceeds. */
    public Optional<String> add(Prepared command, Arguments arguments) {
        if (aborted) {
            return Optional.empty();
        }
        long commandBytes = arguments.bytes() - (long) Integer.BYTES * arguments.count();
        long knownBytes = command instanceof Prepared.Immediate immediate ? immediate.replyBytes() : 0;
        commands.add(command);
        selects |=
                command instanceof Prepared.Keyed keyed && keyed.spec().name().equals("SELECT");
        replyBytes += knownBytes;
        memoryBytes +=
                commandBytes + knownBytes + ENTRY_BYTES + (long) arguments.count() * CommandDecoder.ARGUMENT_BYTES;
        if (memoryBytes > ClientMemory.MAX_REQUEST_BYTES) {
            return Optional.of(
                    "ERR a transaction takes at most " + ClientMemory.MAX_REQUEST_BYTES + " bytes of memory");
        }
        return replyBytes > Budget.MAX_READ_BYTES
                ? Optional.of("ERR the replies of a transaction have at most " + Budget.MAX_READ_BYTES + " bytes")
                : Optional.empty();
    }
}
