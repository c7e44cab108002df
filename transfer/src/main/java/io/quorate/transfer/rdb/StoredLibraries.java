package io.quorate.transfer.rdb;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.client.QuorateClient;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.lua.LuaEngine;
import io.quorate.platform.text.Printable;
import io.quorate.resp.function.FunctionDump;
import io.quorate.resp.function.Libraries;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.collection.ClusterCalls;
import io.quorate.transfer.collection.ClusterReads;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The libraries of functions of a cluster, through the key that holds them. Workers notice a change within a second. */
public record StoredLibraries(QuorateClient client) {
    /** The attempts of a change that others keep overtaking. */
    private static final int MAX_ATTEMPTS = 8;

    public static List<Bytes> sources(ClusterReads reads) throws RequestFailedException, CommandException {
        return sources(reads.read(List.of(ReservedKeys.FUNCTIONS)).getFirst());
    }

    public static List<Bytes> sources(Optional<Record> stored) throws CommandException {
        return stored.isEmpty()
                ? List.of()
                : FunctionDump.decode(stored.get().value().bytes());
    }

    /** Returns the value that holds these libraries, unless one is invalid. Of two with one name, the later is kept. */
    public static Bytes compile(List<Bytes> sources) throws CommandException {
        return Libraries.NONE.with(sources, true, new LuaEngine()).dump();
    }

    /** Adds all of these libraries or none, and returns the warning in that case. */
    public Optional<String> add(List<Bytes> added, boolean replaces) throws RequestFailedException {
        return change(List.of(), added, replaces);
    }

    /** Like {@link #add}, after removing the libraries that have exactly these sources. */
    public Optional<String> change(List<Bytes> removed, List<Bytes> added, boolean replaces)
            throws RequestFailedException {
        try {
            write(removed, added, replaces);
            return Optional.empty();
        } catch (CommandException | RequestFailedException rejected) {
            return Optional.of(warning(rejected));
        }
    }

    /** Returns the warning for libraries that are not copied, unless the failure should end the command. */
    public static String warning(Exception failure) throws RequestFailedException {
        return Printable.of("Warning: the function libraries are not imported: " + reason(failure) + ".");
    }

    private void write(List<Bytes> removed, List<Bytes> added, boolean replaces)
            throws RequestFailedException, CommandException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Optional<Record> stored = read();
            List<Bytes> all = new ArrayList<>(sources(stored));
            all.removeAll(removed);
            all.addAll(replaces ? all.size() : 0, added);
            Revision expected = stored.map(Record::revision).orElse(Revision.NONE);
            if (ClusterCalls.replace(
                    client, ReservedKeys.FUNCTIONS, expected, Value.raw(compile(all), Value.OCTET_STREAM))) {
                return;
            }
        }
        throw new CommandException("TRYAGAIN other clients keep changing the libraries");
    }

    private Optional<Record> read() throws RequestFailedException {
        return ClusterCalls.read(client, List.of(ReservedKeys.FUNCTIONS)).getFirst();
    }

    /** Returns why the libraries are left out, unless the failure should end the command. */
    public static String reason(Exception failure) throws RequestFailedException {
        if (failure instanceof RequestFailedException request && !request.is(Problem.FORBIDDEN)) {
            throw request;
        }
        return failure instanceof CommandException
                ? String.valueOf(failure.getMessage())
                : "NOPERM the user has no permission for the key " + ReservedKeys.FUNCTIONS;
    }
}
