package io.quorate.cli.command.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The command line that resumes a watch or a scan. */
class ResumeCommandLineTest {
    @Test
    void onlyThePositionIsReplaced() {
        assertThat(ResumeCommandLine.of(List.of("watch"), "p_1-x")).isEqualTo("quorate watch --from p_1-x");
        assertThat(ResumeCommandLine.of(List.of("watch", "a/", "--from", "old", "-o", "json"), "new"))
                .isEqualTo("quorate watch --from new a/ -o json");
        assertThat(ResumeCommandLine.of(List.of("watch", "--from=old", "--", "--x"), "new"))
                .isEqualTo("quorate watch --from new -- --x");
    }

    @Test
    void theLimitIsReplacedByTheRemainingCount() {
        assertThat(ResumeCommandLine.of(List.of("scan", "a/", "--limit", "9"), "c", OptionalLong.of(4)))
                .isEqualTo("quorate scan --from c --limit 4 a/");
        assertThat(ResumeCommandLine.of(List.of("scan", "--limit=9", "--", "--limit"), "c", OptionalLong.of(4)))
                .isEqualTo("quorate scan --from c --limit 4 -- --limit");
        assertThat(ResumeCommandLine.of(List.of("watch", "--", "--from"), "c"))
                .isEqualTo("quorate watch --from c -- --from");
    }

    @Test
    void shellMetacharactersAreQuoted() {
        assertThat(ResumeCommandLine.of(List.of("watch", "{it's} *"), "p"))
                .isEqualTo("quorate watch --from p '{it'\\''s} *'");
        assertThat(ResumeCommandLine.of(List.of("watch", ""), "p")).isEqualTo("quorate watch --from p ''");
    }
}
