package io.quorate.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HugePagesTest {
    @Test
    void areEnabledOnlyIfTheKernelSupportsThem() {
        assertThat(ChildCommand.hugePages("always [madvise] never\n")).containsExactly("-XX:+UseTransparentHugePages");
        assertThat(ChildCommand.hugePages("[always] madvise never\n")).containsExactly("-XX:+UseTransparentHugePages");
        assertThat(ChildCommand.hugePages("always madvise [never]\n")).isEmpty();
    }
}
