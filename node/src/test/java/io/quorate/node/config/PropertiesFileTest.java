package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings files in the syntax of systemd, Docker, shells and Java properties. */
@SuppressWarnings("NullAway.Init")
class PropertiesFileTest {
    @TempDir
    Path directory;

    private Map<Setting, String> read(String content) throws IOException, InvalidSettingsException {
        return PropertiesFile.read(Files.writeString(directory.resolve("env"), content))
                .values();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "ZONE=rack 1 | rack 1",
                "export ZONE=rack | rack",
                "zone: rack | rack",
                "zone rack | rack",
                "ZONE = \"rack 1\" | rack 1",
                "ZONE='rack #1'  # by the door | rack #1",
                "ZONE=rack#1 # by the door | rack#1",
                "ZONE=\"say \\\"a\\\" \\\\ b\" | say \"a\" \\ b",
                "ZONE=E:\\zone\\one | E:\\zone\\one",
                "ZONE=\"E:\\zone\\one\" | E:\\zone\\one",
                "ZONE=http\\://a\\=b | http://a=b",
                "ZONE=my\\ rack | my rack",
                "ZONE='$HOME' | $HOME",
                "`ZONE=a,\\\n   b` | a,b",
                "`\uFEFF; one\n# two\n! three\n\n  ZONE=x\r\n` | x"
            })
    void quotesCommentsAndEscapesAreParsed(String content, String value) throws Exception {
        assertThat(read(content)).isEqualTo(Map.of(Setting.ZONE, value));
    }

    @Test
    void aWindowsFileIsRead() throws Exception {
        Path file = Files.write(directory.resolve("env"), "\uFEFFZONE=\u00FC\r\n".getBytes(StandardCharsets.UTF_16LE));

        assertThat(PropertiesFile.read(file).values()).isEqualTo(Map.of(Setting.ZONE, "\u00FC"));

        Files.write(file, "ZONE=\u00FC".getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(() -> PropertiesFile.read(file)).hasMessageContaining("is not valid UTF-8");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "ZONE=$HOME/a | refers to a variable",
                "ZONE=\"${HOME}/a\" | refers to a variable",
                "ZONE=a\"b\" | has a quote inside",
                "ZONE=\"open | has a quote inside",
                "ZONE=gr\\u00fcn | a Unicode escape",
                "`ZONE=E:\\zone\\\nMEMORY=64MiB` | ends with a backslash",
                "=5 | is not of the form NAME=value",
                "ZNOE=5 | unknown setting 'ZNOE'"
            })
    void ambiguousSyntaxIsRejectedWithItsLineNumber(String line, String why) {
        assertThatThrownBy(() -> read("# first\n" + line))
                .isInstanceOf(InvalidSettingsException.class)
                .hasMessageContainingAll("line 2", why);
    }

    @Test
    void dataInADirectoryNamedWithQuotesIsNotAbandoned() throws IOException {
        Path quoted = Files.createDirectory(directory.resolve("\"data\""));

        assertThatThrownBy(() -> read("DATA_DIR=" + quoted + " # old"))
                .as("a quote inside")
                .isInstanceOf(InvalidSettingsException.class);
        Files.createDirectory(directory.resolve("data # big"));
        assertThatThrownBy(() -> read("DATA_DIR=" + directory + "/data # big"))
                .isInstanceOf(InvalidSettingsException.class)
                .hasMessageContaining("Rename that directory");
    }
}
