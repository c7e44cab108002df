package io.quorate.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TransferStructureTest {
    @Test
    void theToolsMoveAValueWithoutLookingInside() {
        assertThat(ArchitectureTest.PRODUCT.stream()
                        .filter(each -> each.getPackageName().startsWith("io.quorate.transfer."))
                        .flatMap(each -> each.getDirectDependenciesFromSelf().stream())
                        .filter(use -> use.getTargetClass().getName().matches(".*\\.(Element\\$Kind|StringElements)"))
                        .map(use -> use.getOriginClass().getPackageName()))
                .containsOnly("io.quorate.transfer.key");
    }
}
