package io.quorate.acceptance.torture.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.torture.client.LockHolders.Sample;
import io.quorate.api.Revision;
import java.util.List;
import org.junit.jupiter.api.Test;

class LockHoldersTest {
    private static final Sample FIRST = new Sample(10, new Revision(1, 9), "h1");
    private static final Sample SECOND = new Sample(20, new Revision(2, 3), "h2");

    @Test
    void aHolderThatContinuesAfterItsSuccessorOrSharesATokenIsDetected() {
        assertThat(LockHolders.overlap(List.of(SECOND, FIRST, new Sample(19, FIRST.token(), "h1"))))
                .isEmpty();
        assertThat(LockHolders.overlap(List.of(SECOND, FIRST, new Sample(21, FIRST.token(), "h1"))))
                .isPresent();
        assertThat(LockHolders.overlap(List.of(FIRST, new Sample(11, FIRST.token(), "h2"))))
                .isPresent();
    }
}
