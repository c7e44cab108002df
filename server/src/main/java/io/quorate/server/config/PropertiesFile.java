package io.quorate.server.config;

import io.quorate.api.Bytes;
import io.quorate.server.text.TextDecoding;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * Settings that stand in a file, for example {@code WRITE_QUORUM=2} or {@code write-quorum=2}.
 *
 * <p>One file may serve controllers and workers: each takes what it has.
 *
 * @param name the file's name, for messages
 * @param values what stands in it
 */
public record PropertiesFile(String name, Map<Setting, String> values) {
    /** No file. */
    public static final PropertiesFile NONE = new PropertiesFile("", Map.of());

    private static final long MAX_BYTES = 1 << 20;

    public PropertiesFile {
        values = Map.copyOf(values);
    }

    /** Reads the file; refused when it cannot be read or names something that is no setting. */
    public static PropertiesFile read(Path file) throws InvalidSettingsException {
        EnumMap<Setting, String> values = new EnumMap<>(Setting.class);
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new InvalidSettingsException(file + " is longer than 1 MiB: that is no file of settings.");
            }
            String text = TextDecoding.decode(Bytes.wrap(Files.readAllBytes(file)));
            for (SettingLines.Line line : SettingLines.read(text)) {
                Setting setting = Setting.forFileKey(line.name())
                        .orElseThrow(() -> new InvalidSettingsException(file + ", line " + line.number() + ", names '"
                                + line.name() + "', which is no setting: remove it, or see --help for the names."));
                values.put(setting, line.value());
            }
            checkLegacyDataDirectory(file, text, values);
        } catch (CharacterCodingException noText) {
            throw new InvalidSettingsException(file + " is not in UTF-8: save it so.");
        } catch (IOException e) {
            throw new InvalidSettingsException("Cannot read the settings in " + file + " (" + e
                    + "): name a file with lines such as WRITE_QUORUM=2 with --config.");
        } catch (SettingLines.AmbiguousLineException ambiguous) {
            throw new InvalidSettingsException(file + ", " + ambiguous.getMessage() + ".");
        }
        return new PropertiesFile(file.toString(), values);
    }

    /**
     * Release 0.1 took quotes and comments for a part of the value. Data that is in a folder with such a name is not to be
     * left behind in silence.
     */
    private static void checkLegacyDataDirectory(Path file, String text, Map<Setting, String> values)
            throws IOException, InvalidSettingsException {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IllegalArgumentException malformed) {
            return;
        }
        for (String name : properties.stringPropertyNames()) {
            String directory = properties.getProperty(name).strip();
            if (Setting.forFileKey(name).equals(Optional.of(Setting.DATA_DIR))
                    && !directory.equals(values.get(Setting.DATA_DIR))
                    && !directory.isEmpty()
                    && Files.isDirectory(Path.of(directory))) {
                throw new InvalidSettingsException("DATA_DIR in " + file + " is " + values.get(Setting.DATA_DIR)
                        + ", and data is in a folder named " + directory
                        + ", as the line was read before: move that folder.");
            }
        }
    }
}
