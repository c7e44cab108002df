package io.quorate.redis.rdb;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Value;
import io.quorate.redis.json.Meter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** The payload of DUMP: {@code type:u8 value version:u16le crc64:u64le}. FUNCTION DUMP has the same trailer. */
public final class Payload {
    public static final String NOT_INTACT = "DUMP payload version or checksum are wrong";

    private static final int TRAILER_BYTES = Short.BYTES + Long.BYTES;

    /** Later versions have so far only added types, so a value is judged by its type. */
    private static final int MAX_VERSION = 99;

    private Payload() {}

    /** See {@link ValueWriter#of(Iterable, RdbFormat)}. */
    public static Bytes encode(Iterable<Element> elements, RdbFormat reader) {
        return encode(ValueWriter.of(elements, reader));
    }

    public static Bytes encode(ValueWriter value) {
        return seal(value.format(), out -> value.content().accept(out.unsignedByte(value.type())));
    }

    /** Returns a body with its trailer. The body is written twice, first to find its size. */
    public static Bytes seal(RdbFormat format, Consumer<RdbOutput> body) {
        int[] size = {TRAILER_BYTES};
        body.accept(new RdbOutput(part -> size[0] = Math.addExact(size[0], part.length())));
        ByteBuffer buffer = ByteBuffer.allocate(size[0]).order(ByteOrder.LITTLE_ENDIAN);
        body.accept(new RdbOutput(part -> part.putTo(buffer)));
        buffer.putShort((short) format.version());
        return Bytes.wrap(buffer.putLong(Crc64.update(0, Bytes.wrap(buffer.array(), 0, buffer.position())))
                .array());
    }

    public static boolean isIntact(Bytes payload) {
        return payload.length() >= TRAILER_BYTES && version(payload) <= MAX_VERSION && Crc64.update(0, payload) == 0;
    }

    private static int version(Bytes payload) {
        return payload.asBuffer().order(ByteOrder.LITTLE_ENDIAN).getChar(payload.length() - TRAILER_BYTES);
    }

    /** Returns the body of a payload that {@link #isIntact}. */
    public static RdbInput open(Bytes payload, LongPredicate admits) {
        return new RdbInput(payload.view(0, payload.length() - TRAILER_BYTES), admits);
    }

    /** See {@link ValueReader#read}. */
    public static Optional<Value> decode(Bytes payload, Consumer<Element> sink) {
        RdbException.require(isIntact(payload), NOT_INTACT);
        return decodeIntact(payload, _ -> true, new Meter(), sink);
    }

    static Optional<Value> decodeIntact(Bytes payload, LongPredicate admits, Meter meter, Consumer<Element> sink) {
        RdbInput in = open(payload, admits);
        Optional<Value> string = new ValueReader(in, version(payload), meter, sink).read(in.unsignedByte());
        RdbException.require(in.isAtEnd(), "data follows the value");
        return string;
    }
}
