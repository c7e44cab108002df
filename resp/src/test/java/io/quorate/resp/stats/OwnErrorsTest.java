package io.quorate.resp.stats;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnErrorsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        ""     | ERR unknown command 'ts.add', with args beginning with: 'k' | UNSUPPORTED TS.ADD
        CLIENT | ERR unknown subcommand 'pause'. Try CLIENT HELP.            | UNSUPPORTED CLIENT PAUSE
        MSET   | CROSSSLOT Keys in request don't hash to the same slot       | CROSSSLOT MSET
        EVAL   | ERR the script took too long; nothing was changed           | LIMIT EVAL
        ""     | ERR unknown command 'typo', with args beginning with: 'k'   | none
        INCR   | ERR value is not an integer or out of range                 | none
        SET    | OOM command not allowed when used memory > 'maxmemory'.     | none
        EVAL   | ERR user_script:1: this option is not supported             | none
        SET    | TRYAGAIN no leader; if this persists, 'quorate status' shows the cause | none
        """)
    void onlyErrorsThatRedisLacksAreRecognized(String command, String error, String expected) {
        assertThat(OwnErrors.recognize(command, error, false)
                        .map(own -> own.reason() + " " + own.command())
                        .orElse("none"))
                .isEqualTo(expected);
    }
}
