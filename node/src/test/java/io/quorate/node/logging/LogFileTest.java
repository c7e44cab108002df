package io.quorate.node.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFileTest {
    @Test
    void theLogContinuesInANewFileAfterARotation(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("redis.log"), "old;");
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(new LoggerContext());
        encoder.setPattern("%msg;");
        encoder.start();
        LogFile log = new LogFile(file.toString(), encoder);

        log.append(line("first"));
        Path rotated = Files.move(file, directory.resolve("redis.log.1"));
        log.append(line("second"));

        assertThat(rotated).hasContent("old;first;");
        assertThat(file).hasContent("second;");
    }

    private static LoggingEvent line(String message) {
        LoggingEvent event = new LoggingEvent();
        event.setMessage(message);
        return event;
    }
}
