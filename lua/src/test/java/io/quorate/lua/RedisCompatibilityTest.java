package io.quorate.lua;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RedisCompatibilityTest {

    private static final String REPLY_MARKER = "=> ";

    @Test
    void everyRecordedScriptRepliesAsInRedis() throws IOException {
        List<String> lines = ScriptFiles.lines("redis-replies.txt");
        List<String> differences = new ArrayList<>();
        List<String> script = new ArrayList<>();
        for (String line : lines) {
            if (!line.startsWith(REPLY_MARKER)) {
                script.add(line);
                continue;
            }
            String source = String.join("\n", script);
            String actual = REPLY_MARKER + new FakeHost().eval(source);
            if (!actual.equals(line)) {
                differences.add("\n" + source + "\nRedis   " + line + "\nQuorate " + actual);
            }
            script.clear();
        }
        assertThat(lines).last().asString().startsWith(REPLY_MARKER);
        assertThat(String.join("\n", differences)).isEmpty();
    }
}
