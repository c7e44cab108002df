package io.quorate.benchmarks.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** RESP2: one command on a key, for reads and writes alike. Its reply must be a status, a number or a string. */
public final class CommandCodec implements Codec {
    private static final int OVERHEAD_BYTES = 64;

    private final byte[] command;
    private final int keyOffset;
    private final int firstKey;
    private final int replyBytes;
    private long completed;

    /**
     * @param words the command without its key
     * @param firstKey the number of the first key
     */
    public CommandCodec(List<String> words, int firstKey, int replyBytes) {
        List<String> arguments = new ArrayList<>(words);
        arguments.add(1, Content.key(0));
        this.command = RedisCodec.command(arguments.toArray(String[]::new));
        this.keyOffset = new String(command, StandardCharsets.US_ASCII).indexOf(Content.key(0));
        this.firstKey = firstKey;
        this.replyBytes = replyBytes;
    }

    @Override
    public int requestBytes() {
        return command.length;
    }

    @Override
    public int responseBytes() {
        return replyBytes + OVERHEAD_BYTES;
    }

    @Override
    public void get(ByteBuffer out, int key) {
        Content.key(out.put(command, 0, keyOffset), firstKey + key);
        int rest = keyOffset + Content.KEY_BYTES;
        out.put(command, rest, command.length - rest);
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
