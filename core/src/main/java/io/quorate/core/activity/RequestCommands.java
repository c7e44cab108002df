package io.quorate.core.activity;

import io.quorate.api.Bytes;
import io.quorate.api.ReadRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.key.Key;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.CommandEngine;
import io.quorate.core.redis.DeclaredKeys;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.RedisBatch;
import java.util.List;

/** The commands on keys in a client request. Scans, watches and feeds have none. A Redis transaction counts as one. */
final class RequestCommands {
    /** Copying a million keys for statistics would stall the event loop. */
    private static final int MAX_KEYS = 256;

    private RequestCommands() {}

    static int count(ClientRequest request) {
        return switch (request) {
            case ClientRequest.Read _ -> 1;
            case ClientRequest.Write(WriteRequest write) -> write.commands().size();
            case ClientRequest.Redis(RedisBatch batch) -> batch.atomicCommands().size();
            case ClientRequest.Scan _,
                    ClientRequest.Count _,
                    ClientRequest.Watch _,
                    ClientRequest.Feed _,
                    ClientRequest.Transact _,
                    ClientRequest.Step _ -> 0;
        };
    }

    /** Returns the first stored keys of one command, without internal records. */
    static List<Bytes> keys(CommandEngine commands, ClientRequest request, int index) {
        List<Bytes> keys = switch (request) {
            case ClientRequest.Read(ReadRequest read) -> List.of(read.key());
            case ClientRequest.Write(WriteRequest write) ->
                List.of(write.commands().get(index).key());
            case ClientRequest.Redis(RedisBatch batch) ->
                DeclaredKeys.of(commands, batch.atomicCommands().get(index), batch.database(), MAX_KEYS);
            case ClientRequest.Scan _,
                    ClientRequest.Count _,
                    ClientRequest.Watch _,
                    ClientRequest.Feed _,
                    ClientRequest.Transact _,
                    ClientRequest.Step _ -> List.of();
        };
        return keys.stream().filter(Key::isKey).toList();
    }

    /** Whether the cluster has sent a request for its own purposes. */
    static boolean isMaintenance(ClientRequest request) {
        return request instanceof ClientRequest.Redis(RedisBatch batch)
                && InternalCommands.isMaintenance(batch.atomicCommands().getFirst());
    }

    /** Returns the name of the first Redis command if a client can call it, with the SHA-1 of a script, or else {@code read} or {@code write}. */
    static String name(ClientRequest request) {
        if (request instanceof ClientRequest.Redis(RedisBatch batch)) {
            String name = batch.atomicCommands().getFirst().isTransaction()
                    ? "EXEC"
                    : InternalCommands.unwrap(batch.command()).keyword(0);
            if (name.startsWith("EVALSHA")) {
                return name + " "
                        + Errors.abbreviate(
                                InternalCommands.unwrap(batch.command()).at(1));
            }
            return !name.startsWith("QUORATE.") ? name : batch.writes() ? "write" : "read";
        }
        return request instanceof ClientRequest.Read ? "read" : "write";
    }
}
