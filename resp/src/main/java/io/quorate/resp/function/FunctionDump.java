package io.quorate.resp.function;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.RdbException;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.redis.rdb.RdbInput;
import java.util.ArrayList;
import java.util.List;

/**
 * The payload of FUNCTION DUMP, which is also how libraries are stored. Lengths and strings are those of Redis's RDB format.
 * <pre>
 * payload = (0xF5 source:string)... version:u16le crc64:u64le
 * </pre>
 */
public final class FunctionDump {
    /** The limit of a payload, and of its sources. They are stored as one record. */
    public static final int MAX_BYTES = Limits.MAX_VALUE_BYTES;

    private static final int LIBRARY = 0xF5;
    private static final int LENGTH_32 = 0x80;

    private FunctionDump() {}

    public static Bytes encode(List<Bytes> sources) throws CommandException {
        Bytes payload = Payload.seal(
                RdbFormat.REDIS_7_0,
                out -> sources.forEach(source -> out.unsignedByte(LIBRARY)
                        .unsignedByte(LENGTH_32)
                        .bigEndian(source.length(), Integer.BYTES)
                        .raw(source)));
        checkSize(payload.length());
        return payload;
    }

    public static List<Bytes> decode(Bytes payload) throws CommandException {
        checkSize(payload.length());
        if (!Payload.isIntact(payload)) {
            throw new CommandException("ERR " + Payload.NOT_INTACT);
        }
        long[] bytes = {0};
        RdbInput input = Payload.open(payload, length -> {
            bytes[0] += length;
            RdbException.require(bytes[0] <= MAX_BYTES, "the sources are too long");
            return true;
        });
        List<Bytes> sources = new ArrayList<>();
        try {
            while (!input.isAtEnd()) {
                if (input.unsignedByte() != LIBRARY) {
                    throw new CommandException("ERR given type is not a function");
                }
                sources.add(input.string());
            }
        } catch (RdbException malformed) {
            checkSize(bytes[0]);
            throw new CommandException("ERR the payload is malformed");
        }
        return sources;
    }

    private static void checkSize(long bytes) throws CommandException {
        if (bytes > MAX_BYTES) {
            throw new CommandException("ERR all libraries together have at most " + MAX_BYTES + " bytes");
        }
    }
}
