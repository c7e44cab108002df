package io.quorate.resp.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandRewritesTest {
    private final CommandRewrites rewrites = new CommandRewrites("keys= CONFIG=b8= GET=tmp SET=get tmp=set", 2, "bm25");

    @ParameterizedTest
    @CsvSource(textBlock = """
        KEYS *,                  false, unknown
        KEYS *,                  true,  KEYS *
        config get a,            false, unknown
        B8= get a,               false, config get a
        b8= get a,               true,  config get a
        get a 1,                 false, set a 1
        set a,                   false, get a
        tmp a,                   false, unknown
        DEL a,                   false, DEL a
        FT.SEARCH i q DIALECT 3, false, ft.search i q DIALECT 2 SCORER BM25 DIALECT 3
        FT.SEARCH i,             false, FT.SEARCH i
        """)
    void namesChangeInOrderAndTheSearchOptionsAreOnlyDefaults(String given, boolean isLoading, String expected) {
        Arguments arguments =
                new Arguments(Stream.of(given.split(" ")).map(Bytes::utf8).toList());

        assertThat(rewrites.apply(arguments, isLoading)
                        .map(command ->
                                command.argv().stream().map(Bytes::toString).collect(Collectors.joining(" ")))
                        .orElse("unknown"))
                .isEqualTo(expected);
    }
}
