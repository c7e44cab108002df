package io.quorate.cli.rdb;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.client.BulkResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.RecordsResult;
import io.quorate.client.Refusal;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.ReservedKeys;
import io.quorate.lua.LuaEngine;
import io.quorate.server.redis.function.FunctionDump;
import io.quorate.server.redis.function.Libraries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The libraries of functions of a cluster, through the key that holds them. Workers notice a change within a second. */
public record StoredLibraries(QuorateClient client) {
    /** The attempts of a change that others keep overtaking. */
    private static final int MAX_ATTEMPTS = 8;

    /** @throws CommandException if the user may not read them */
    public List<Bytes> sources() throws RequestFailedException, CommandException {
        return sources(read());
    }

    private static List<Bytes> sources(Optional<Record> stored) throws CommandException {
        return stored.isEmpty()
                ? List.of()
                : FunctionDump.decode(stored.get().value().bytes());
    }

    /** Returns the value that holds these libraries, unless one is invalid. Of two with one name, the later is kept. */
    public static Bytes compile(List<Bytes> sources) throws CommandException {
        return Libraries.NONE.with(sources, true, new LuaEngine()).dump();
    }

    /** Adds all of these libraries or none. */
    public void add(List<Bytes> added, boolean replaces) throws RequestFailedException, CommandException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Optional<Record> stored = read();
            List<Bytes> all = new ArrayList<>(sources(stored));
            all.addAll(replaces ? all.size() : 0, added);
            Condition unchanged = stored.isEmpty()
                    ? new Condition.Absent()
                    : new Condition.AnyOf(List.of(stored.get().revision()));
            Command put = new Command.Put(
                    ReservedKeys.FUNCTIONS, Value.raw(compile(all), Value.OCTET_STREAM), unchanged, Lifetime.FOREVER);
            switch (client.bulkWrite(List.of(put)).getFirst()) {
                case BulkResult.Applied _ -> {
                    return;
                }
                case BulkResult.ConditionFailed _ -> {}
                case BulkResult.NotApplied(Refusal why) -> throw failure(why);
                case BulkResult.Unknown(String detail) -> throw RequestFailedException.unknownOutcome(detail);
            }
        }
        throw new CommandException("TRYAGAIN other clients keep changing the libraries");
    }

    private Optional<Record> read() throws RequestFailedException, CommandException {
        return switch (client.getRecords(List.of(ReservedKeys.FUNCTIONS))) {
            case RecordsResult.Records(List<Optional<Record>> records) -> records.getFirst();
            case RecordsResult.NotServed(Refusal why) -> throw failure(why);
        };
    }

    private static RequestFailedException failure(Refusal why) throws CommandException {
        if (why.is(Problem.FORBIDDEN)) {
            throw new CommandException("NOPERM the user has no permission for the key " + ReservedKeys.FUNCTIONS);
        }
        return RequestFailedException.of(why);
    }
}
