package io.quorate.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChildCommandTest {
    private static final long BYTES = 512L << 20;

    @Test
    void theInitialHeapIsSmall() {
        assertThat(ChildCommand.memory(BYTES, 64L << 20, 2 * BYTES, List.of("-XX:+UseSerialGC")))
                .containsExactly(
                        "-Xmx" + BYTES,
                        "-Xmn" + (64L << 20),
                        "-Xms" + (96L << 20),
                        "-XX:MaxDirectMemorySize=" + 2 * BYTES);
    }

    @ParameterizedTest
    @CsvSource({
        "-Xmx1g, 25, -XX:+UseSerialGC -XX:AOTCache=cache",
        "-XX:+UseZGC, 25, -XX:AOTCache=cache",
        "-Xshare:off, 25, -XX:+UseSerialGC",
        "-Xms1g, 27, -XX:+IgnoreUnrecognizedVMOptions -XX:+UseSerialGC"
    })
    void noOptionalFeaturePreventsAStart(String userOption, int javaVersion, String expected) {
        assertThat(ChildCommand.optionalFeatures(List.of(userOption), javaVersion, Optional.of(Path.of("cache"))))
                .containsExactly(expected.split(" "));
    }

    /** The JVM does not start if its initial heap exceeds the maximum. */
    @ParameterizedTest
    @ValueSource(strings = {"-Xmx80m", "-Xms200m", "-Xmn32m", "-XX:MaxHeapSize=80m"})
    void aUserHeapOptionDisablesGenerationSizing(String option) {
        assertThat(ChildCommand.memory(BYTES, 64L << 20, 2 * BYTES, List.of(option)))
                .containsExactly("-Xmx" + BYTES);
    }
}
