package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Partitioning;
import io.quorate.api.WriteRequest;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CoordinatorTest extends RedisScenario {
    CoordinatorTest() {
        cluster.partitions = 2;
    }

    private static Command deletionIn(int partition) {
        return IntStream.range(0, 100)
                .mapToObj(number -> Bytes.utf8("k" + number))
                .filter(key -> new Partitioning(2).of(key) == partition)
                .map(Command.Delete::new)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aWaitingTransactionMovesToTheNextCoordinator() {
        var both = new WriteRequest(List.of(deletionIn(0), deletionIn(1)), Optional.empty());
        cluster.write("both", "w3", both, TIMEOUT_NANOS);
        run("settle");
        assertThat(cluster.result("both")).isEqualTo("pending");

        run("fence w1 w2 w3 term 2", "wait 700ms", "settle", "lead w2 term 2", "settle", "established 2");
        run("wait 700ms", "settle");

        assertThat(cluster.result("both")).as("it waits at the new leader").isEqualTo("pending");
    }
}
