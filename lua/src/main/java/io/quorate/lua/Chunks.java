package io.quorate.lua;

import static io.quorate.lua.Values.NIL;
import static io.quorate.lua.Values.multipleValues;

import io.quorate.lua.Builtin.Call;

/** {@code loadstring} and {@code load}. A chunk is source text, and has the globals, limits and budget of its script. */
final class Chunks {

    /** How much of a chunk's name Lua 5.1 quotes in a syntax error, and in any other error. */
    private static final int SYNTAX_NAME_LENGTH = 63;

    private static final int RUNTIME_NAME_LENGTH = 43;

    private Chunks() {}

    static Object fromString(Call call) {
        String source = call.string(1);
        return compile(source, call.has(2) ? call.string(2) : source, call.machine);
    }

    static Object fromFunction(Call call) {
        Object reader = call.function(1);
        String name = call.has(2) ? call.string(2) : "=(load)";
        Buffer source = new Buffer(call.meter);
        while (true) {
            Object[] outcome = call.machine.callProtected(reader);
            Object piece = Values.at(outcome, 1);
            if (!Values.isTrue(outcome[0])) {
                return multipleValues(NIL, piece);
            }
            if (Values.isNil(piece) || piece.equals("")) {
                return compile(source.build(), name, call.machine);
            }
            if (!Values.isText(piece)) {
                return multipleValues(
                        NIL, call.error("reader function must return a string").value());
            }
            source.add(Values.text(piece, call.meter));
        }
    }

    private static Object compile(String source, String name, Machine machine) {
        if (source.length() > Script.MAX_SOURCE_BYTES) {
            throw machine.meter.refuse(
                    "the script loaded a chunk of more than " + Script.MAX_SOURCE_BYTES + " bytes", 1);
        }
        String shown = shorten(name, RUNTIME_NAME_LENGTH);
        try {
            return Closure.ofChunk(Compiler.compile(source, shown, machine.meter), machine);
        } catch (Compiler.OutOfBounds tooLarge) {
            throw machine.meter.refuse(String.valueOf(tooLarge.getMessage()), 1);
        } catch (LuaError error) {
            return multipleValues(
                    NIL,
                    shorten(name, SYNTAX_NAME_LENGTH) + error.value().toString().substring(shown.length()));
        }
    }

    private static String shorten(String name, int maxLength) {
        int end = 0;
        while (end < Math.min(name.length(), maxLength) && name.charAt(end) != '\n' && name.charAt(end) != '\r') {
            end++;
        }
        return end > 0 && (name.startsWith("=") || name.startsWith("@"))
                ? name.substring(1, end)
                : "[string \"" + name.substring(0, end) + (end < name.length() ? "..." : "") + "\"]";
    }
}
