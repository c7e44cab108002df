package io.quorate.cli.command.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.platform.failure.CommandFailedException;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimestampsTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2026-12-06T14:15:00Z                      | 2026-12-06T14:15:00Z
        2026-12-06t15:15+01:00                    | 2026-12-06T14:15:00Z
        2026-12-06T15:15:00+0100                  | 2026-12-06T14:15:00Z
        2026-12-06T15:15:00,123456789+01:00       | 2026-12-06T14:15:00.123456789Z
        2026-12-06 15:15:00.25+01                 | 2026-12-06T14:15:00.250Z
        2026-12-06 08:45:00.1234567 -05:30        | 2026-12-06T14:15:00.123456700Z
        2026-12-06 14:15:00.123 UTC               | 2026-12-06T14:15:00.123Z
        2026-12-06 09:15:00 -0500 EST             | 2026-12-06T14:15:00Z
        2026-12-06 09:15:00 America/New_York      | 2026-12-06T14:15:00Z
        Sun, 06 Dec 2026 14:15:00 GMT             | 2026-12-06T14:15:00Z
        Sun, 06 Dec 2026 15:15:00 +0100           | 2026-12-06T14:15:00Z
        Sun Dec  6 14:15:00 UTC 2026              | 2026-12-06T14:15:00Z
        Sun Dec  6 03:15:00 PM CET 2026           | 2026-12-06T14:15:00Z
        Sun Dec  6 12:15:00 AM UTC 2026           | 2026-12-06T00:15:00Z
        Sun 06 Dec 2026 02:15:00 PM UTC           | 2026-12-06T14:15:00Z
        Sun  6 Dec 14:15:00 GMT 2026              | 2026-12-06T14:15:00Z
        Sun Dec  6 11:15:00 -03 2026              | 2026-12-06T14:15:00Z
        Sun Dec 6 15:15:00 2026 +0100             | 2026-12-06T14:15:00Z
        2026-10-25 02:30:00 CEST                  | 2026-10-25T00:30:00Z
        2026-10-25 02:30:00 CET                   | 2026-10-25T01:30:00Z
        @1796566500.5                             | 2026-12-06T14:15:00.500Z
        """)
    void commonFormatsAreParsed(String text, Instant expected) throws CommandFailedException {
        assertThat(Timestamps.parse("--at", text, BERLIN)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2026-12-06 14:15:00                 | has no time zone
        Sun Dec  6 02:15:00 PM 2026         | has no time zone
        2026-12-06 14:15:00 CST             | give the offset
        2026-12-06 14:15:00 UTC+1           | give the offset
        2026-10-25 02:30:00 Europe/Berlin   | give the offset
        2026-12-06 14:15:00 Europe/Nowhere  | Europe/Nowhere
        2026-12-06 14:15:00 +2500           | not in the range
        2026-02-30 14:15:00Z                | no such date
        2026-12-06 14:15:00 PM UTC          | no such date
        2026-12-06 14:15.5Z                 | known form
        2026-12-06                          | known form
        yesterday                           | known form
        """)
    void anErrorNamesTheCause(String text, String reason) {
        assertThatThrownBy(() -> Timestamps.parse("--at", text, BERLIN))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining(reason);
    }
}
