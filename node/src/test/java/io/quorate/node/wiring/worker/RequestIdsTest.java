package io.quorate.node.wiring.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RequestIdsTest {
    private static final UUID DISK = new UUID(7, -2);

    @Test
    void incarnationsNeverShareAnId() {
        Set<Long> numbers = new HashSet<>();

        for (int incarnation = 1; incarnation <= 10; incarnation++) {
            RequestIds requestIds = new RequestIds(DISK, incarnation);
            for (int i = 0; i < 1_000; i++) {
                numbers.add(requestIds.next());
            }
        }

        assertThat(numbers).hasSize(10_000).allMatch(number -> number > 0);
    }

    @Test
    void aNewDiskUsesDifferentIds() {
        assertThat(new RequestIds(new UUID(7, 5), 1).next()).isNotEqualTo(new RequestIds(DISK, 1).next());
    }
}
