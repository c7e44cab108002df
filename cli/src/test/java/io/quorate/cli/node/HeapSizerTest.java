package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapSizerTest {
    private final HeapSizer sizer = new HeapSizer(55, 35);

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
