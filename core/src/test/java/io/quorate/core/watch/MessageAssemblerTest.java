package io.quorate.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Publication;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.EntryCodecV1;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MessageAssemblerTest {
    private static final Publication WHOLE =
            new Publication(Bytes.utf8("c"), Bytes.utf8("0123456".repeat(200_000)), true, Optional.empty());
    private static final List<Publication> FRAGMENTS = WHOLE.fragments().toList();

    private final MessageAssembler assembler = new MessageAssembler(Math.ceilDiv(2L * WHOLE.totalBytes(), 3));

    @Test
    void interleavedMessagesAreJoinedWhileThereIsMemory() {
        for (int round = 0; round < 2; round++) {
            assertThat(FRAGMENTS.stream()
                            .flatMap(each ->
                                    Stream.of(0, 1, 2).flatMap(partition -> assembler.add(partition, each).stream())))
                    .containsExactly(FRAGMENTS.getFirst(), WHOLE, WHOLE);
        }
    }

    @Test
    void theEndOfAnEarlierMessageIsIgnored() {
        assertThat(FRAGMENTS.stream().skip(1).map(each -> assembler.add(0, each)))
                .containsOnly(Optional.empty());
    }

    @Test
    void aFragmentHasAFixedFormat() {
        var fragment = new Publication(Bytes.utf8("c"), Bytes.utf8("m"), true, Optional.empty(), 2, 5);
        Entry entry = new Entry(1, 1, 1, 0, 1, List.of(new Change.Publish(fragment)));
        Bytes stored = Bytes.wrap(HexFormat.of().parseHex("0101000000010b0163016d03000205"));
        ByteWriter writer = new ByteWriter();
        EntryCodecV1.write(writer, entry);
        assertThat(writer.toBytes()).isEqualTo(stored);
        assertThat(EntryCodecV1.read(new ByteReader(stored))).isEqualTo(entry);
    }
}
