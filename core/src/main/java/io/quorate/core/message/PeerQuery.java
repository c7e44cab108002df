package io.quorate.core.message;

import io.quorate.api.Bytes;
import java.util.List;

/** A query to other workers about their Redis clients and scripts. Numbers are decimal. */
public record PeerQuery(Kind kind, List<Bytes> arguments) {
    /** The order is part of the wire format. */
    public enum Kind {
        /** Replaces the sender's subscription counts. The arguments are pairs of a topic and its count. */
        ALL_COUNTS,
        /** Changes some of the sender's subscription counts. */
        CHANGED_COUNTS,
        /** Returns the number of subscribers of each topic. */
        SUBSCRIBERS,
        /** Returns the names of the topics that match a topic whose name is a glob pattern. */
        TOPICS,
        /** Returns the lines of CLIENT LIST, for the given type of client if there is one. */
        CLIENTS,
        /** Caches the script with the given source. */
        LOAD_SCRIPT,
        /**
         * Returns the source of the script with the given SHA-1, or null. Further arguments after an empty SHA-1 kill
         * running scripts instead.
         */
        FETCH_SCRIPT,
        /** Returns 1 or 0 for each SHA-1. */
        HAS_SCRIPTS,
        FLUSH_SCRIPTS,
        /** Discards the cached libraries of functions. */
        FUNCTIONS_CHANGED,
        /** Closes the connections that match the filters of CLIENT KILL, and returns their number. */
        KILL_CLIENTS,
        /** Returns the lines of MONITOR since the sender's previous query. */
        MONITOR,
        /** Stores the positions of SCAN cursors. */
        STORE_CURSORS,
        /** Returns the position of a SCAN cursor, given the database and the cursor, or null. */
        FETCH_CURSOR,
        /** Returns the worker's replica port, or 0. Only its first loop answers. */
        REPLICA_PORT,
        /** Returns 1 if a connection has the given host and library, and about the given age in milliseconds. */
        HAS_CLIENT,
        /** From feature level 8. Returns the partition and the last log index of each replica, in one array. */
        LOG_ENDS,
        /** From feature level 8. Returns the name and the milliseconds of a running function, if any, of the given user or of all. */
        RUNNING_FUNCTION,
        /** From feature level 8. Returns the version of the worker's access rules. */
        ACCESS_VERSION,
        /** From feature level 8. Returns the entries of ACL LOG, or clears them if there is an argument. */
        ACL_LOG
    }

    public PeerQuery {
        arguments = List.copyOf(arguments);
    }
}
