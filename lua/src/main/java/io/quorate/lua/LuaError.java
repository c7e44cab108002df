package io.quorate.lua;

/** An error that a script raised or caused, and that {@code pcall} can catch. */
final class LuaError extends RuntimeException {

    private final transient Object value;

    LuaError(Object value) {
        super(null, null, false, false);
        this.value = value;
    }

    /** Any Lua value; usually a message. */
    Object value() {
        return value;
    }
}
