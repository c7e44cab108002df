package io.quorate.transfer.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.redis.RedisAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseMappingTest {
    private static RedisAddress address(String path) throws CommandFailedException {
        return RedisAddress.parse("redis://localhost" + path, Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({
        "/, 1:, FROM:TO",
        "/, 256, at most 255",
        "/, 0:256, at most 255",
        "/, 0:1 0:2, repeats",
        "/, 0:1 2:1, repeats",
        "/2, 0:1, Remove the database"
    })
    void anAmbiguousMappingIsRejected(String path, String pairs, String message) {
        assertThatThrownBy(() -> DatabaseMapping.parse(address(path).database(), List.of(pairs.split(" "))))
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"/, '0:2,1:1,3:3'", "/0, 0:1", "/3, 3:3", "/300, 300:1"})
    void theSuggestionKeepsTheImportedDatabasesApart(String path, String pairs) throws CommandFailedException {
        assertThat(DatabaseMapping.parse(address(path).database(), List.of()).suggestion(List.of(0, 1, 3, 300)))
                .hasValueSatisfying(text -> assertThat(text).endsWith("--db " + pairs + "."));
    }
}
