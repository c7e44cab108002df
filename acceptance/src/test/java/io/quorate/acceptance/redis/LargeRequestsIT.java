package io.quorate.acceptance.redis;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls of real libraries that exceed the short budget. {@code -Dquorate.divisor=1} selects the production sizes. */
class LargeRequestsIT {
    private static final String DIVISOR = System.getProperty("quorate.divisor", "10");
    private static final ClusterUnderTest CLUSTER = ClusterUnderTest.inOneProcess("large-requests", "--partitions=4");

    @AfterAll
    static void end() {
        CLUSTER.close();
    }

    @ParameterizedTest
    @CsvSource({"bullmq-large.cjs, w1", "sidekiq_large.rb, w2", "redis_py_large.py, w3"})
    void theCallsSucceed(String program, String worker) throws Exception {
        String url = "redis://127.0.0.1:" + CLUSTER.redisPort(worker) + "/1";
        ExternalPrograms.execute(ExternalPrograms.program(program, List.of(url, DIVISOR)), Duration.ofMinutes(15));
    }
}
