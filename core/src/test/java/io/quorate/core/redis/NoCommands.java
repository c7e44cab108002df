package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.core.collection.StoredCollection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The engine of the tests that send no Redis command. Those that do are in the module {@code redis}. */
public enum NoCommands implements CommandEngine, CommandEngine.Runner {
    ENGINE;

    @Override
    public Runner runner(Keyspace keyspace) {
        return this;
    }

    @Override
    public @Nullable Signature signature(Arguments command) {
        throw unexpected();
    }

    @Override
    public Optional<BlockingCommand> blocking(Arguments command) {
        throw unexpected();
    }

    @Override
    public Optional<List<Element>> elements(StoredCollection collection, int limit) {
        throw unexpected();
    }

    @Override
    public boolean isIntactDump(Bytes payload) {
        throw unexpected();
    }

    @Override
    public Reply run(AtomicCommand atomicCommand, Scope scope) {
        throw unexpected();
    }

    @Override
    public SpaceUse spaceUse() {
        throw unexpected();
    }

    @Override
    public boolean spansDatabases() {
        return false;
    }

    @Override
    public long work() {
        throw unexpected();
    }

    @Override
    public void reportLookups() {
        throw unexpected();
    }

    @Override
    public void end() {
        throw unexpected();
    }

    private static AssertionError unexpected() {
        return new AssertionError("this test needs Redis commands: move it to the module redis");
    }
}
