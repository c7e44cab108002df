package io.quorate.lua;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ScriptEngine;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A script whose compilation would delay the event loop. Its first run compiles it, as a long request, and so reports its
 * syntax errors. Thread-safe.
 */
final class LargeScript implements ScriptEngine.Program {
    static final int MAX_SOURCE_BYTES = 4 << 20;

    /** The memory that compiling takes for each byte of a source that consists of short literals. */
    private static final long HEAP_BYTES = 24;

    private final Bytes sha1;
    private final Bytes source;
    private volatile @Nullable Script compiled;

    LargeScript(Bytes source) throws CommandException {
        if (source.length() > MAX_SOURCE_BYTES) {
            throw CommandException.limit(
                    "ERR the script has more than " + MAX_SOURCE_BYTES + " bytes: pass data in ARGV instead");
        }
        this.sha1 = Bytes.utf8(Checksums.sha1Hex(source));
        this.source = source;
    }

    @Override
    public Bytes sha1() {
        return sha1;
    }

    @Override
    public Bytes source() {
        return source;
    }

    @Override
    public Reply run(List<Bytes> keys, List<Bytes> arguments, ScriptEngine.Host host) {
        Budget budget = host.budget();
        Script script = compiled;
        if (!budget.admitLargeScript(script != null)) {
            return budget.failure();
        }
        if (script == null) {
            if (!budget.retain(HEAP_BYTES * source.length())) {
                return budget.failure();
            }
            try {
                script = Script.compile(source, Compiler.Bounds.LONG_REQUEST, budget);
            } catch (CommandException invalid) {
                return invalid.reply();
            } catch (Compiler.OutOfBounds exceeded) {
                return exceeded.error().reply();
            } finally {
                budget.retain(-HEAP_BYTES * source.length());
            }
            compiled = script;
        }
        return script.run(keys, arguments, host);
    }
}
