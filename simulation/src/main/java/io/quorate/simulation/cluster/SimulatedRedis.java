package io.quorate.simulation.cluster;

import io.quorate.api.Bytes;
import io.quorate.core.log.Space;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.RunRequest;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.lua.LuaEngine;
import java.util.Optional;

/** Gives one process of a worker the production Lua engine, and a store that often cannot be read at once. */
final class SimulatedRedis implements RedisEnvironment {

    private static final double NOT_NOW = 0.3;

    private final SimulatedWorker worker;
    private final SimulatedCluster cluster;
    private final ScriptEngine scripts = new LuaEngine();

    SimulatedRedis(SimulatedWorker worker, SimulatedCluster cluster) {
        this.worker = worker;
        this.cluster = cluster;
    }

    @Override
    public Optional<ScriptEngine.Program> program(RunRequest.Script script) {
        try {
            return script.source().isEmpty()
                    ? scripts.find(script.sha1())
                    : Optional.of(scripts.load(script.source().get()));
        } catch (CommandException e) {
            throw new IllegalStateException("the script does not compile", e);
        }
    }

    @Override
    public Optional<Stored> readNow(int partition, Space space, Bytes key) {
        boolean isSlow = cluster.hasRedisClients() && cluster.time.chance(NOT_NOW);
        return isSlow || !worker.disk().isReadable(partition, space, key)
                ? Optional.empty()
                : Optional.of(new Stored(worker.disk().read(partition, space, key)));
    }
}
