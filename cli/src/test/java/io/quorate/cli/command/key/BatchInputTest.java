package io.quorate.cli.command.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Value;
import io.quorate.client.BatchItem;
import io.quorate.platform.failure.CommandFailedException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Parsing the input of {@code quorate batch}. */
class BatchInputTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"op\":\"put\",\"key\":\"k\",\"value\":8E-7}",
                "[{\"op\":\"put\",\"key\":\"k\",\"value\":8E-7}]",
                "{\n  \"op\": \"put\",\n  \"key\": \"k\",\n  \"value\": 8E-7\n}\n",
                "{\"items\":[{\"op\":\"put\",\"key\":\"k\",\"value\":8E-7}]}"
            })
    void aNonStringValueIsSentVerbatim(String content) throws CommandFailedException {
        BatchItem item = new BatchItem.Write(new Command.Put(Bytes.utf8("k"), Value.json("8E-7")));

        for (Bytes file :
                List.of(Bytes.utf8(content), Bytes.wrap(("\uFEFF" + content).getBytes(StandardCharsets.UTF_16LE)))) {
            try (BatchInput input = new BatchInput(() -> new ByteArrayInputStream(file.toArray()), false, "")) {
                assertThat(input.next()).hasValueSatisfying(request -> {
                    assertThat(request.atomic()).isFalse();
                    assertThat(request.entries())
                            .singleElement()
                            .returns(item, BatchInput.Entry::item)
                            .returns(Optional.empty(), BatchInput.Entry::database);
                });
                assertThat(input.next()).isEmpty();
            }
        }
    }

    @Test
    void anInvalidItemIsReportedWithAnExample() {
        for (String other :
                List.of("{\"value\": NaN}", "op,key", "{\"op\":\"put\",\"key\":\"k\",\"ttl\":9e9999999999}")) {
            assertThatExceptionOfType(CommandFailedException.class)
                    .isThrownBy(() -> BatchInput.validate(
                            () -> new ByteArrayInputStream(Bytes.utf8(other).toArray()), false))
                    .withMessageContainingAll(
                            "Item 0", "{\"op\":\"put\",\"key\":\"a\",\"value\":\"1\"}", "Nothing was sent.")
                    .withMessageNotContaining("Feature");
        }
    }
}
