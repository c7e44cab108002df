package io.quorate.redis.rdb;

import static io.quorate.redis.rdb.RdbException.require;

import io.quorate.api.Bytes;
import io.quorate.api.Value;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.json.Cbor;
import io.quorate.redis.json.Meter;
import io.quorate.redis.json.Parser;
import io.quorate.redis.json.Text;
import java.util.function.Consumer;

/** The module type in which Redis and Valkey save a JSON document: a series of tagged items. */
record JsonModule(RdbInput in, Meter meter) {

    /** The name {@code ReJSON-RL} as the high bits of a module ID, whose low bits are the version of the encoding. */
    static final long ID = 0x45E25238DF912C00L;

    /** RedisJSON 1 saves a tree. Later releases and Valkey save the text, and Redis 8.8 CBOR. All of them load text. */
    private static final int TREE = 0;

    private static final int TEXT = 3;
    private static final int CBOR = 4;

    private static final int END = 0;
    private static final int UNSIGNED = 2;
    private static final int DOUBLE = 4;
    private static final int STRING = 5;

    private static final int MAX_TREE_DEPTH = 512;
    private static final String INVALID = "a JSON document is invalid";

    /** @param text writes the text as a string */
    static ValueWriter writer(Consumer<RdbOutput> text) {
        return new ValueWriter(ValueType.MODULE_2, out -> {
            text.accept(out.number(ID | TEXT).number(STRING));
            out.number(END);
        });
    }

    /** Reads the items that follow the ID. */
    Value read(int version) {
        if (version > CBOR) {
            ValueReader.skipModuleData(in);
            throw RdbException.unsupported(
                    "version " + version + " of the encoding of JSON documents is not supported");
        }
        try {
            Bytes saved = version == TREE ? tree(new Text(meter), 0).toBytes() : string();
            // Version 2 may add the name of an index.
            ValueReader.skipModuleData(in);
            return document(saved, version);
        } catch (CommandException tooLarge) {
            throw RdbException.corrupt(INVALID);
        }
    }

    private Value document(Bytes saved, int version) {
        try {
            Bytes json = version == CBOR ? Cbor.toJson(saved, meter) : saved;
            return Value.raw(Parser.canonical(json, meter).compact(), Value.DOCUMENT);
        } catch (CommandException invalid) {
            throw RdbException.unsupported(INVALID + ": " + invalid.getMessage());
        }
    }

    private Text tree(Text out, int depth) throws CommandException {
        require(depth < MAX_TREE_DEPTH, INVALID);
        long type = unsigned();
        return switch (type > 0xFF ? 0 : (int) type) {
            case 0x01 -> out.add("null");
            case 0x02 -> out.quote(string());
            case 0x04 -> out.decimal(Double.longBitsToDouble(tagged(DOUBLE).littleEndian(Long.BYTES)));
            case 0x08 -> out.add(Long.toString(unsigned()));
            case 0x10 -> out.add(Boolean.toString(string().startsWith(Bytes.utf8("1"))));
            case 0x20 -> children(out.add('{'), depth).add('}');
            case 0x40 -> children(out.add('['), depth).add(']');
            case 0x80 -> tree(out.quote(string()).add(':'), depth + 1);
            default -> throw RdbException.corrupt(INVALID);
        };
    }

    private Text children(Text out, int depth) throws CommandException {
        for (long left = unsigned(); left > 0; left--) {
            tree(out.separate(), depth + 1);
        }
        return out;
    }

    private long unsigned() {
        return tagged(UNSIGNED).number();
    }

    private Bytes string() {
        return tagged(STRING).string();
    }

    private RdbInput tagged(int tag) {
        require(in.unsignedByte() == tag, INVALID);
        return in;
    }
}
