package io.quorate.transfer.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.platform.text.Printable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarningsTest {
    private final List<String> printed = new ArrayList<>();
    private final Warnings warnings = new Warnings(printed::add);

    @Test
    void aWarningIsPrintedOnceAndOnlyALossMakesATransferIncomplete() {
        warnings.note("remark");
        assertThat(warnings.hasWarned()).isFalse();

        warnings.warn("a\nb");
        warnings.warn("a\nb");
        assertThat(List.of(warnings.hasWarned(), warnings.hasLoss())).containsExactly(true, false);

        warnings.lose("a\nb");
        assertThat(warnings.hasLoss()).isTrue();
        assertThat(printed).containsExactly("remark", Printable.of("a\nb"));
    }
}
