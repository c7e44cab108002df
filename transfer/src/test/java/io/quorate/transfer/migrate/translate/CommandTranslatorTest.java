package io.quorate.transfer.migrate.translate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Partitioning;
import io.quorate.core.key.Key;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.Arguments;
import io.quorate.transfer.redis.Resp;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandTranslatorTest {
    private static final int OMITTED = 9;

    private final CommandTranslator translator = new CommandTranslator(
            database -> Optional.of(database).filter(each -> each != OMITTED).map(Numbering.DEFAULT::database),
            new Partitioning(64),
            new KeyHistory());

    /** An operation is shown as its mode, keys, required keys, required fields and command. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 | incr a                                         | UPDATE a///incr a
        1 | PEXPIREAT a 5                                  | UPDATE a///PEXPIREAT a 5
        1 | PEXPIREAT a 5; RPOPLPUSH a b                   | UPDATE a b/a//RPOPLPUSH a b
        1 | SET a 1 PXAT 5; RENAME a b; SET b 2 KEEPTTL    | UPDATE b/b//SET b 2 KEEPTTL
        1 | PEXPIREAT a 5; HINCRBY a f 1                   | UPDATE a/a//HINCRBY a f 1
        1 | HPEXPIREAT a 5 FIELDS 1 f; HINCRBY a f 1       | UPDATE a/a/f/HINCRBY a f 1
        1 | HSETEX a PXAT 5 FIELDS 1 f v; HPERSIST a FIELDS 2 f g | UPDATE a/a/f g/HPERSIST a FIELDS 2 f g
        1 | HSETEX a KEEPTTL FIELDS 1 PXAT 1; HINCRBY a g 1 | UPDATE a///HINCRBY a g 1
        1 | HSETEX a FIELDS 1 f v PXAT 5; HPEXPIREAT a 6 FIELDS 1 f GT | UPDATE a/a/f/HPEXPIREAT a 6 GT FIELDS 1 f
        1 | SET a 1 IFEQ px PXAT 5                         | REPLACE a///SET a 1 PXAT 5
        1 | SET a 1 IFDNE 00 KEEPTTL                       | UPDATE a///SET a 1 KEEPTTL
        1 | SET a 1 IFNE 2                                 | REPLACE a///SET a 1
        1 | DELEX a                                        | REPLACE a///DEL a
        1 | SET a 1 EX 5                                   | REPLACE a///SET a 1 EX 5, INVALIDATE_TTL a///
        1 | PSETEX a 5 1                                   | REPLACE a///SET a 1 PX 5, INVALIDATE_TTL a///
        1 | EXPIRE a 5; PEXPIRE a 5                        | UPDATE a/a//PEXPIRE a 5, INVALIDATE_TTL a///
        1 | XADD a KEEPREF MAXLEN 5 1-1 f v                | UPDATE a///XADD a MAXLEN 5 1-1 f v
        1 | XADD a NOMKSTREAM DELREF MAXLEN = 5 LIMIT 9 7 f v | UPDATE a///XADD a NOMKSTREAM DELREF MAXLEN = 5 7 f v
        1 | XTRIM a MINID = 1-0 DELREF                     | INVALIDATE a///
        1 | XTRIM a MAXLEN = 5 LIMIT 9 ACKED               | UPDATE a///XTRIM a MAXLEN = 5 ACKED
        1 | XADD a IDMP p * 1-1 f v                        | UPDATE a///XADD a 1-1 f v
        1 | XADD a IDMPAUTO p MAXLEN ~ 1 * f v             | ''
        0 | MSETEX 2 a 1 b 2 NX PXAT 5                     | REPLACE a///SET a 1 PXAT 5, REPLACE b///SET b 2 PXAT 5
        1 | XADD a MAXLEN = 5 LIMIT 9 1-1 f v              | UPDATE a///XADD a MAXLEN = 5 1-1 f v
        1 | XADD a 1-1 LIMIT 9                             | UPDATE a///XADD a 1-1 LIMIT 9
        0 | MSETNX a 1 b 2                                 | REPLACE a///SET a 1, REPLACE b///SET b 2
        0 | RENAME a c                                     | INVALIDATE a///, INVALIDATE c///
        0 | SUNIONSTORE a b c                              | INVALIDATE a///
        0 | RENAME a {a}b                                  | UPDATE a {a}b///RENAME a {a}b
        9 | COPY a b DB 1                                  | INVALIDATE b///
        9 | FLUSHDB; BF.ADD a 1                            | ''
        1 | JSON.SET a $ 1                                 | UPDATE a///JSON.SET a $ 1
        1 | JSON.DEL a $.b                                 | INVALIDATE a///
        1 | PUBLISH a b                                    | ''
        """)
    void theLastCommandBecomesTheseOperations(int database, String commands, String expected) throws Exception {
        assertThat(translate(database, commands).stream()
                        .map(each -> each.mode() + " "
                                + Stream.of(
                                                each.keys().stream()
                                                        .map(Key::name)
                                                        .toList(),
                                                each.requiredKeys(),
                                                each.requiredFields(),
                                                each.command())
                                        .map(words -> words.toString().replaceAll("[\\[\\],]", ""))
                                        .collect(Collectors.joining("/")))
                        .collect(Collectors.joining(", ")))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"1, FLUSHDB", "9, FLUSHALL", "9, SWAPDB 9 1", "0, RESTORE-ASKING a 0 x", "0, TRIMSLOTS RANGES 1 0 9"})
    void aChangeOfUnknownKeysNeedsASnapshot(int database, String command) {
        assertThatThrownBy(() -> translate(database, command)).isInstanceOf(ResyncException.class);
    }

    @ParameterizedTest
    @CsvSource({"BF.ADD a 1, stopped at BF.ADD", "EVALSHA abc 0, lua-replicate-commands"})
    void anUnsupportedCommandStopsTheMigration(String command, String message) {
        assertThatThrownBy(() -> translate(1, command)).hasMessageContaining(message);
    }

    private List<Operation> translate(int database, String commands) throws Exception {
        List<Operation> last = List.of();
        for (String command : commands.split("; ", -1)) {
            last = translator.translate(database, new Arguments(Resp.command(List.of(command.split(" ")))));
        }
        return last;
    }
}
