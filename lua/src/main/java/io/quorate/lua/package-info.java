/** Runs Redis scripts in a Lua sandbox. Start with {@code LuaEngine}. */
@NullMarked
package io.quorate.lua;

import org.jspecify.annotations.NullMarked;
