package io.quorate.transfer.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.redis.CommandException;
import io.quorate.lua.LuaEngine;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.resp.function.FunctionDump;
import io.quorate.resp.function.Libraries;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.Warnings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The libraries of functions of a cluster. Workers notice a change within a second. */
public final class StoredLibraries {
    /** The attempts of a change that others keep overtaking. */
    private static final int MAX_ATTEMPTS = 8;

    private StoredLibraries() {}

    public static List<Bytes> sources(ClusterReads reads) throws RequestFailedException, CommandException {
        return sources(reads.libraries());
    }

    private static List<Bytes> sources(Optional<Record> stored) throws CommandException {
        return stored.isEmpty()
                ? List.of()
                : FunctionDump.decode(stored.get().value().bytes());
    }

    /** Writes the libraries to the target of an export, or reports their loss. */
    public static void export(ClusterReads reads, KeyTarget target, Warnings warnings)
            throws IOException, CommandFailedException {
        try {
            List<Bytes> sources = sources(reads);
            if (!sources.isEmpty()) {
                target.write(new Item.Libraries(sources));
            }
        } catch (CommandException | RequestFailedException unreadable) {
            warnings.lose("Warning: function libraries are not exported: " + reason(unreadable) + ".");
        }
    }

    /**
     * Removes the libraries that have exactly these sources, and adds others. Returns false if it has changed nothing, and has
     * reported that loss.
     *
     * @param cluster empty to only compile the libraries
     * @param replaces whether an added library replaces one of the same name
     */
    public static boolean change(
            Optional<ClusterKeys> cluster, List<Bytes> removed, List<Bytes> added, boolean replaces, Warnings warnings)
            throws RequestFailedException {
        try {
            for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
                Optional<Record> stored =
                        cluster.isEmpty() ? Optional.empty() : cluster.get().libraries();
                List<Bytes> all = new ArrayList<>(sources(stored));
                all.removeAll(removed);
                // Of two libraries with one name, the later is kept.
                all.addAll(replaces ? all.size() : 0, added);
                Bytes dump = Libraries.NONE.with(all, true, new LuaEngine()).dump();
                Revision expected = stored.map(Record::revision).orElse(Revision.NONE);
                if (cluster.isEmpty() || cluster.get().replaceLibraries(expected, dump)) {
                    return true;
                }
            }
            throw new CommandException("TRYAGAIN other clients keep changing the libraries");
        } catch (CommandException | RequestFailedException rejected) {
            warnings.lose("Warning: the function libraries are not imported: " + reason(rejected) + ".");
            return false;
        }
    }

    /** Returns why the libraries are left out, unless the failure should end the command. */
    private static String reason(Exception failure) throws RequestFailedException {
        if (failure instanceof RequestFailedException request && !request.is(Problem.FORBIDDEN)) {
            throw request;
        }
        return failure instanceof CommandException
                ? String.valueOf(failure.getMessage())
                : "NOPERM the user has no permission for the libraries of functions";
    }
}
