package io.quorate.http;

import static io.quorate.http.HttpFixture.send;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DateHeaderTest {
    private final HttpFixture fixture = new HttpFixture();
    private final int port = fixture.worker(new FakeWorkerService("w1"));

    @AfterEach
    void close() {
        fixture.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /livez HTTP/1.1",
                "HEAD /kv/missing HTTP/1.1",
                "DELETE /kv/k HTTP/1.1",
                "GET /nowhere HTTP/1.1",
                "GET /livez HTTP/7.0"
            })
    void everyResponseHasTheCurrentDate(String line) throws IOException {
        Instant before = Instant.now().truncatedTo(ChronoUnit.SECONDS);

        String date = send(port, line + "\r\nHost: localhost\r\nConnection: close\r\n\r\n")
                .header("Date")
                .orElseThrow();

        assertThat(date).matches("\\w{3}, \\d{2} \\w{3} \\d{4} \\d{2}:\\d{2}:\\d{2} GMT");
        assertThat(DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from))
                .isBetween(before, Instant.now());
    }
}
