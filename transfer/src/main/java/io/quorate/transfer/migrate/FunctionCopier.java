package io.quorate.transfer.migrate;

import static io.quorate.transfer.redis.Resp.bytes;
import static io.quorate.transfer.redis.Resp.list;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.migrate.translate.KeyHistory;
import io.quorate.transfer.migrate.translate.KeyHistory.Fact;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Copies the libraries of functions. They cannot change atomically with a position, so their changes are not replayed. */
final class FunctionCopier {
    private FunctionCopier() {}

    /** @param replaces whether a library that the migration has not written may be replaced */
    static void copy(List<RespClient> sources, RespClient target, KeyHistory history, boolean replaces)
            throws IOException, CommandFailedException {
        Map<Bytes, Bytes> wanted = new TreeMap<>();
        for (RespClient source : sources) {
            wanted.putAll(libraries(source));
        }
        if (wanted.isEmpty() && !target.isAtLeast(7, 0, 0)) {
            return;
        }
        for (Map.Entry<Bytes, Bytes> present : libraries(target).entrySet()) {
            if (!wanted.remove(present.getKey(), present.getValue())
                    && history.has(Fact.LIBRARY, new Key(Database.SHARDED, present.getValue()))) {
                target.call("FUNCTION", "DELETE", present.getKey());
            }
        }
        for (Bytes code : wanted.values()) {
            history.add(Fact.LIBRARY, new Key(Database.SHARDED, code));
            history.save();
            target.call("FUNCTION", "LOAD", replaces ? "REPLACE" : List.of(), code);
        }
    }

    private static Map<Bytes, Bytes> libraries(RespClient server) throws IOException, CommandFailedException {
        // Only reading the code needs a permission, which the user of a database may lack.
        if (list(server.call("FUNCTION", "LIST")).isEmpty()) {
            return Map.of();
        }
        return list(server.call("FUNCTION", "LIST", "WITHCODE")).stream()
                .map(Resp::list)
                .collect(Collectors.toMap(library -> bytes(library.get(1)), library -> bytes(library.getLast())));
    }
}
