package io.quorate.lua;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.ScriptEngine;
import java.util.Optional;

/** The Lua engine. */
public final class LuaEngine implements ScriptEngine {
    @Override
    public Program load(Bytes source) throws CommandException {
        throw new CommandException("ERR scripts are not supported");
    }

    @Override
    public Optional<Program> find(Bytes sha1) {
        return Optional.empty();
    }

    @Override
    public void flush() {}
}
