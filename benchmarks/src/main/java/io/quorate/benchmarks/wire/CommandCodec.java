package io.quorate.benchmarks.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjIntConsumer;

/** RESP2: one command on a key, for reads and writes alike. Its reply must be a status, a number or a string. */
public final class CommandCodec implements Codec {
    private static final int OVERHEAD_BYTES = 64;

    private final ObjIntConsumer<ByteBuffer> request;
    private final int requestBytes;
    private final int replyBytes;
    private long completed;

    /** @param request writes the command on the key with a number */
    public CommandCodec(ObjIntConsumer<ByteBuffer> request, int requestBytes, int replyBytes) {
        this.request = request;
        this.requestBytes = requestBytes;
        this.replyBytes = replyBytes;
    }

    /**
     * @param words the command without its key
     * @param firstKey the number of the first key
     */
    public static CommandCodec onKeys(List<String> words, int firstKey, int replyBytes) {
        List<String> arguments = new ArrayList<>(words);
        arguments.add(1, Content.key(0));
        byte[] command = RedisCodec.command(arguments.toArray(String[]::new));
        int keyOffset = new String(command, StandardCharsets.US_ASCII).indexOf(Content.key(0));
        int rest = keyOffset + Content.KEY_BYTES;
        ObjIntConsumer<ByteBuffer> request = (out, key) -> {
            Content.key(out.put(command, 0, keyOffset), firstKey + key);
            out.put(command, rest, command.length - rest);
        };
        return new CommandCodec(request, command.length, replyBytes);
    }

    @Override
    public int requestBytes() {
        return requestBytes;
    }

    @Override
    public int responseBytes() {
        return replyBytes + OVERHEAD_BYTES;
    }

    @Override
    public void get(ByteBuffer out, int key) {
        request.accept(out, key);
    }

    @Override
    public void put(ByteBuffer out, int key, long stamp) {
        get(out, key);
    }

    @Override
    public void read(ByteBuffer in, ByteBuffer out, ResponseListener responses) {
        for (int begin = in.position(), end; (end = RedisCodec.lineEnd(in, begin)) > 0; begin = end) {
            int length = in.get(begin) == '$' ? RedisCodec.number(in, begin + 1) : 0;
            if (in.get(begin) == '-' || length < 0) {
                throw new IllegalStateException("Unexpected reply: " + RedisCodec.text(in, begin, end));
            }
            end += in.get(begin) == '$' ? length + 2 : 0;
            if (end > in.limit()) {
                return;
            }
            in.position(end);
            responses.done(completed++, Content.NO_STAMP);
        }
    }
}
