package io.quorate.core.redis;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.Optional;

/** Compiles, caches and runs Lua scripts. It is deterministic and does no I/O. Not thread-safe. */
public interface ScriptEngine {

    /** What a library registers when it is loaded. */
    record Library(String name, List<Registration> functions) {}

    record Registration(String name, Optional<Bytes> description, List<String> flags) {}

    /** A compiled script. It stays usable after the cache has evicted it. */
    interface Program {

        /** The SHA-1 of the source, as 40 hexadecimal digits in lower case. */
        Bytes sha1();

        Bytes source();

        /** Present if the source is a library. The first argument of a run then names the function to call. */
        default Optional<Library> library() {
            return Optional.empty();
        }

        /**
         * Runs the script, and returns its reply or error. It returns promptly, with any reply, once the host's budget is
         * exceeded. It never throws because of what a script does.
         */
        Reply run(List<Bytes> keys, List<Bytes> arguments, Host host);
    }

    /** What a running script can reach. */
    interface Host {

        /**
         * Runs a command for {@code redis.call} or {@code redis.pcall}; an error is a {@link Reply.ErrorReply}.
         *
         * @param argv at least one
         */
        Reply call(List<Bytes> argv);

        /** Whether the command exists and the user may run it, for {@code redis.acl_check_cmd}; empty if it is unknown. */
        Optional<Boolean> isAllowed(List<Bytes> argv);

        /** Rejects all further write commands, for a script with the flag {@code no-writes}. */
        void forbidWrites();

        /** Exempts the script from the size limit of its database, for the flag {@code allow-oom}. */
        default void allowOom() {}

        /** The seed of {@code math.random} for this run. */
        default int randomSeed() {
            return 0;
        }

        Budget budget();
    }

    /** Compiles a script unless it is cached, and caches it. */
    Program load(Bytes source) throws CommandException;

    /** Keeps a script of SCRIPT LOAD, whose client may never send it again, apart from those that come and go with EVAL. */
    void keep(Program program);

    /** Returns a cached script. */
    Optional<Program> find(Bytes sha1);

    /** May be called from any thread. */
    int cachedScripts();

    /** The size of the cached sources. */
    long cachedBytes();

    /** An estimate of the memory that the engine keeps between runs. */
    long memoryBytes();

    /** Empties the cache. */
    void flush();
}
