package io.quorate.resp.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.redis.Arguments;
import io.quorate.resp.protocol.CommandDecoder.Decoded;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Decoding is independent of fragmentation and stops at malformed or oversized input. */
class CommandDecoderTest {
    private static final int FRAME_BYTES = 1_024;
    private static final String PIPELINE = String.join(
            "\r\n",
            "*2\r\n$3\r\nGET\r\n$1\r\nk",
            "PING",
            "*0",
            "",
            "*3\r\n$3\r\nSET\r\n$4\r\na\r\nb\r\n$0\r\n",
            "set \"a b\" 'it\\'s' \"\\x41\\n\\\"\"",
            "*1\r\n$4\r\nQUIT\r\n");

    @Test
    void commandsOfEveryFormAreDecoded() {
        assertThat(words(all(whole(PIPELINE))))
                .containsExactly(
                        List.of("GET", "k"),
                        List.of("PING"),
                        List.of("SET", "a\r\nb", ""),
                        List.of("set", "a b", "it's", "A\n\""),
                        List.of("QUIT"));
    }

    @Test
    void aCommandIsNextOnlyIfAllOfItHasArrived() {
        String sent = "*3\r\n$5\r\nBLPOP\r\n$10\r\nqueue:mail\r\n$1\r\n0\r\n";
        Arguments pop = ((Decoded.Complete) whole(sent).next()).command();
        assertThat(whole(sent + "PING").isNext(pop)).isTrue();

        for (int at = 0; at < sent.length(); at++) {
            assertThat(whole(sent.substring(0, at)).isNext(pop)).isFalse();
            CommandDecoder changed = whole(sent.substring(0, at) + "7" + sent.substring(at + 1));
            // Anything that is taken for the command must be decoded as that, or rejected.
            if (changed.isNext(pop) && changed.next() instanceof Decoded.Complete decoded) {
                assertThat(decoded.command()).isEqualTo(pop);
            }
        }
    }

    @Test
    void inputMayBeSplitAtAnyByte() {
        List<Decoded> expected = all(whole(PIPELINE));
        byte[] bytes = bytes(PIPELINE);
        for (int cut = 0; cut <= bytes.length; cut++) {
            CommandDecoder decoder = new CommandDecoder(FRAME_BYTES);
            List<Decoded> found = new ArrayList<>();
            add(decoder, Arrays.copyOfRange(bytes, 0, cut));
            found.addAll(all(decoder));
            add(decoder, Arrays.copyOfRange(bytes, cut, bytes.length));
            found.addAll(all(decoder));
            assertThat(found).as("split at %d", cut).isEqualTo(expected);
            assertThat(decoder.hasPartialCommand()).isFalse();
        }
    }

    @Test
    void inputMayArriveOneByteAtATime() {
        CommandDecoder decoder = new CommandDecoder(FRAME_BYTES);
        List<Decoded> found = new ArrayList<>();
        for (byte each : bytes(PIPELINE)) {
            add(decoder, new byte[] {each});
            found.addAll(all(decoder));
        }
        assertThat(found).isEqualTo(all(whole(PIPELINE)));
    }

    @ParameterizedTest
    @CsvSource({
        "'*x|', invalid multibulk length",
        "'*65537|', invalid multibulk length",
        "'*1|x4|', 'expected ''$'', got ''x'''",
        "'*1|$x|', invalid bulk length",
        "'*1|$-1|', invalid bulk length",
        "'*1|$1025|', invalid bulk length",
        "'*2|$1000|#1000|$25|', invalid bulk length",
        "'*1|$1|abc|', an argument does not end where its length says",
        "'get \"k|', unbalanced quotes in request",
        "'get \"k\"x|', unbalanced quotes in request",
    })
    void malformedInputIsAProtocolError(String sent, String reason) {
        String text = sent.replace("#1000", "x".repeat(1_000)).replace("|", "\r\n");
        CommandDecoder decoder = whole(text);
        assertThat(decoder.next()).isEqualTo(new Decoded.Malformed("Protocol error: " + reason));
        add(decoder, bytes("PING\r\n"));
        assertThat(decoder.next()).isInstanceOf(Decoded.Malformed.class);
    }

    @Test
    void anUnterminatedLineIsNotBufferedIndefinitely() {
        assertThat(whole("x".repeat(CommandDecoder.MAX_LINE_BYTES)).next()).isInstanceOf(Decoded.NeedsMore.class);
        assertThat(whole("x".repeat(CommandDecoder.MAX_LINE_BYTES + 1)).next())
                .isEqualTo(new Decoded.Malformed("Protocol error: too big inline request"));
        assertThat(whole("*" + "1".repeat(CommandDecoder.MAX_LINE_BYTES)).next())
                .isEqualTo(new Decoded.Malformed("Protocol error: too big mbulk count string"));
        assertThat(whole("*1\r\n$" + "1".repeat(CommandDecoder.MAX_LINE_BYTES)).next())
                .isEqualTo(new Decoded.Malformed("Protocol error: too big bulk count string"));
    }

    @Test
    void theBytesOfAPartialCommandAreCounted() {
        CommandDecoder decoder = whole("*3\r\n$3\r\nSET\r\n$100\r\nabc");
        assertThat(decoder.next()).isInstanceOf(Decoded.NeedsMore.class);
        assertThat(decoder.hasPartialCommand()).isTrue();
        assertThat(decoder.bufferedBytes()).isEqualTo(6 + CommandDecoder.ARGUMENT_BYTES);
    }

    @Test
    void theNameOfTheNextCommandIsKnownOnceItHasArrived() {
        CommandDecoder decoder = whole("*1|$1|A|*2|$3|BCD|$1|x|E|*1|$1|F|*1|$3|GH".replace("|", "\r\n"));
        List<String> names = new ArrayList<>();
        while (decoder.next() instanceof Decoded.Complete) {
            names.add(decoder.nextName().toString());
        }

        assertThat(names).containsExactly("BCD", "", "F", "");
    }

    @Test
    void aLargeArgumentArrivesInPiecesThatTheCallerJoins() {
        byte[] value = new byte[17 << 20];
        new Random(1).nextBytes(value);
        byte[] sent = BytePacker.join(List.of(
                        Bytes.utf8("*3\r\n$1\r\nS\r\n$" + value.length + "\r\n"),
                        Bytes.wrap(value),
                        Bytes.utf8("\r\n$1\r\nx\r\nPING\r\n")))
                .toArray();
        CommandDecoder decoder = new CommandDecoder(Integer.MAX_VALUE);
        Decoded last = decoder.next();
        for (int at = 0; at < sent.length; at += 10_007) {
            assertThat(last).isInstanceOf(Decoded.NeedsMore.class);
            add(decoder, Arrays.copyOfRange(sent, at, Math.min(sent.length, at + 10_007)));
            last = decoder.next();
        }
        assertThat(last).isInstanceOf(Decoded.Pieces.class);
        assertThat(decoder.bufferedBytes()).isGreaterThan(value.length);
        assertThat(decoder.next()).isInstanceOf(Decoded.NeedsMore.class);

        decoder.joined(BytePacker.join(((Decoded.Pieces) last).pieces()));
        List<Bytes> command = ((Decoded.Complete) decoder.next()).command().argv();
        assertThat(command.equals(List.of(Bytes.utf8("S"), Bytes.wrap(value), Bytes.utf8("x"))))
                .isTrue();
        assertThat(words(all(decoder))).containsExactly(List.of("PING"));
        assertThat(decoder.bufferedBytes()).isZero();
    }

    private static CommandDecoder whole(String text) {
        CommandDecoder decoder = new CommandDecoder(FRAME_BYTES);
        add(decoder, bytes(text));
        return decoder;
    }

    /** Overwrites the array as soon as a connection may. */
    private static void add(CommandDecoder decoder, byte[] chunk) {
        byte[] shared = Arrays.copyOf(chunk, chunk.length + 7);
        decoder.add(shared, chunk.length);
        decoder.detach();
        Arrays.fill(shared, (byte) 0);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static List<Decoded> all(CommandDecoder decoder) {
        List<Decoded> found = new ArrayList<>();
        while (decoder.next() instanceof Decoded.Complete complete) {
            found.add(complete);
        }
        return found;
    }

    private static List<List<String>> words(List<Decoded> found) {
        return found.stream()
                .map(each -> ((Decoded.Complete) each)
                        .command().argv().stream()
                                .map(word -> new String(word.toArray(), StandardCharsets.UTF_8))
                                .toList())
                .toList();
    }

    @Test
    void anArgumentMayHaveAnyBytes() {
        byte[] any = new byte[256];
        for (int i = 0; i < any.length; i++) {
            any[i] = (byte) i;
        }
        CommandDecoder decoder = whole("*1\r\n$256\r\n");
        add(decoder, any);
        add(decoder, bytes("\r\n"));
        assertThat(decoder.next()).isEqualTo(new Decoded.Complete(new Arguments(List.of(Bytes.wrap(any))), 256));
    }
}
