/**
 * Runs Redis scripts in a Lua sandbox. Start with {@code LuaEngine}.
 *
 * <p>{@code Compiler} turns source into {@code Bytecode}, and {@code Machine} runs it. The classes named {@code
 * …Library}, the JSON classes, {@code MessagePack} and {@code Struct} are the libraries that scripts can call. They are in this
 * package, although that makes it large, so that nothing of the sandbox but the engine is public.
 *
 * <p>Unlike in Redis, {@code os.clock} counts 100,000,000 steps as a second, the table {@code arg} exists even in a
 * function that uses {@code ...}, an error in an expression of several lines may name another of its lines, and
 * statements after {@code break} are accepted.
 */
@NullMarked
package io.quorate.lua;

import org.jspecify.annotations.NullMarked;
