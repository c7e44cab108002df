package io.quorate.transfer.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Record;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.transfer.redis.Resp;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FingerprintTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        VALUE a; VALUE b                | VALUE b; VALUE a        | value
        MEMBER a; MEMBER b              | MEMBER b; MEMBER a      | ''
        MEMBER a                        | VALUE a                 | type
        FIELD a 1; FIELD b 2            | FIELD a 2; FIELD b 1    | value
        SCORED_MEMBER a 1               | SCORED_MEMBER a 2       | value
        EXPIRING_FIELD a 1 9000         | FIELD a 1               | ttl
        EXPIRING_FIELD a 1 5; FIELD b 2 | FIELD b 2               | ''
        FIELD a 1                       | EXPIRING_FIELD a 1 5    | missing
        STREAM_STATE 2-0 2 0-0; GROUP g 1-0 1 | STREAM_STATE 2-0 2 0-0; GROUP g 2-0 1 | value
        STREAM_STATE 2-0 2 0-0; GROUP g 1-0 1 | STREAM_STATE 2-0 2 0-0; GROUP g 1-0 -1 | ''
        """)
    void onlyWhatReplicationPreservesCounts(String source, String target, String difference) {
        assertThat(of(source).difference(of(target))).isEqualTo(difference);
    }

    @Test
    void anUnreadableKeyIsNeverEqual() {
        Fingerprint corrupted = new Fingerprint(new KeyDump(Bytes.utf8("junk"), Record.NEVER, ""), 0);
        assertThat(corrupted.difference(corrupted)).startsWith("unreadable");
    }

    private static Fingerprint of(String text) {
        List<Element> elements = Stream.of(text.split("; "))
                .map(each -> List.of(each.split(" ")))
                .map(words -> new Element(
                        Element.Kind.valueOf(words.getFirst()), Resp.command(words.subList(1, words.size()))))
                .toList();
        return new Fingerprint(new KeyDump(Payload.encode(elements, RdbFormat.VALKEY_9), Record.NEVER, ""), 0);
    }
}
