package io.quorate.simulation.cluster;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.log.Space;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.lua.LuaEngine;
import io.quorate.simulation.machine.SimulatedDisk;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Gives one process of a worker the production Lua engine, and a store whose reads often would block. */
public final class SimulatedRedis implements RedisEnvironment {

    /** Makes any command that names it a long request, without the cost of a real one. */
    public static final String LONG_KEY = "long";

    /** The share of reads that are slow in a run with Redis clients. */
    static final double SLOW_READ_PROBABILITY = 0.3;

    private static final Bytes EXISTS = Bytes.utf8("EXISTS");

    private final Supplier<List<SizeLimit>> limits;
    private final Supplier<RedisConfig> config;
    private final boolean forgetsReadOnly;
    private final Supplier<SimulatedDisk> disk;
    private final BooleanSupplier isSlow;
    private final ScriptEngine scripts = new LuaEngine();

    SimulatedRedis(
            Supplier<List<SizeLimit>> limits,
            Supplier<RedisConfig> config,
            boolean forgetsReadOnly,
            Supplier<SimulatedDisk> disk,
            BooleanSupplier isSlow) {
        this.limits = limits;
        this.config = config;
        this.forgetsReadOnly = forgetsReadOnly;
        this.disk = disk;
        this.isSlow = isSlow;
    }

    /** Returns a command that makes a transaction a long request, in the partition of a hash tag. */
    public static Arguments longWith(String hashTag) {
        return new Arguments(List.of(EXISTS, Bytes.utf8(hashTag + LONG_KEY)));
    }

    @Override
    public Optional<ScriptEngine.Program> program(RedisBatch.Script script) {
        try {
            return script.source().isEmpty()
                    ? scripts.find(script.sha1())
                    : Optional.of(scripts.load(script.source().get()));
        } catch (CommandException e) {
            throw new IllegalStateException("the script does not compile", e);
        }
    }

    @Override
    public boolean isLarge(AtomicCommand atomicCommand) {
        return atomicCommand.commands().stream()
                .anyMatch(command -> command.argv().contains(Bytes.utf8(LONG_KEY))
                        || (command.at(0).equals(EXISTS)
                                && command.at(1).toString().endsWith(LONG_KEY)));
    }

    @Override
    public List<SizeLimit> sizeLimits() {
        return limits.get();
    }

    @Override
    public RedisConfig config() {
        return config.get();
    }

    @Override
    public boolean mayStore(int partition, Space space, Bytes key) {
        return !(forgetsReadOnly && space == Space.SYSTEM)
                && disk.get().read(partition, space, key).isPresent();
    }

    @Override
    public boolean storesPages(int partition) {
        return disk.get().hasPages(partition);
    }

    @Override
    public Optional<Stored> readNow(int partition, Space space, Bytes key) {
        return isSlow.getAsBoolean() || !disk.get().isReadable(partition, space, key)
                ? Optional.empty()
                : Optional.of(new Stored(disk.get().read(partition, space, key)));
    }
}
