package io.quorate.node.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HeapSizerTest {
    private final HeapSizer sizer =
            withThresholdAs("InitiatingHeapOccupancyPercent").orElseThrow();

    private static Optional<HeapSizer> withThresholdAs(String name) {
        Map<String, String> options = Map.of(
                name,
                "55",
                "UseG1GC",
                "true",
                "G1UseAdaptiveIHOP",
                "false",
                "MinHeapFreeRatio",
                "35",
                "MaxHeapFreeRatio",
                "60");
        return HeapSizer.of(
                option -> Optional.ofNullable(options.get(option)).or(() -> JvmOptions.value("No" + option)));
    }

    @Test
    void aRenamedOptionIsFoundAndAnUnknownOneDisablesTheSizer() {
        assertThat(withThresholdAs("G1IHOP").orElseThrow().freePercent(true, 56))
                .isEqualTo(50);
        assertThat(withThresholdAs("AnotherName")).isEmpty();
    }

    @Test
    void garbageDoesNotEnlargeTheHeap() {
        sizer.freePercent(true, 56);
        sizer.freePercent(false, 40);

        assertThat(sizer.freePercent(false, 56)).isEqualTo(35);
    }

    @Test
    void aMarkingThatFreesLittleEnlargesTheHeapOnce() {
        sizer.freePercent(true, 56);

        assertThat(sizer.freePercent(false, 54)).isEqualTo(50);
        assertThat(sizer.freePercent(true, 46)).isEqualTo(35);
    }
}
