package io.quorate.node.config;

import io.quorate.api.Bytes;
import io.quorate.platform.text.TextDecoding;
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
 * A settings file, with lines such as {@code WRITE_QUORUM=2} or {@code write-quorum=2}. Controllers and workers can
 * share one file; each ignores the settings of the other role.
 *
 * @param name the file name, for messages
 */
public record PropertiesFile(String name, Map<Setting, String> values) {
    public static final PropertiesFile NONE = new PropertiesFile("", Map.of());

    private static final long MAX_BYTES = 1 << 20;

    public PropertiesFile {
        values = Map.copyOf(values);
    }

    /** Reads the file, and fails if it is unreadable or contains an unknown setting. */
    public static PropertiesFile read(Path file) throws InvalidSettingsException {
        EnumMap<Setting, String> values = new EnumMap<>(Setting.class);
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new InvalidSettingsException(file + " is larger than 1 MiB, too large for a settings file.");
            }
            String text = TextDecoding.decode(Bytes.wrap(Files.readAllBytes(file)));
            for (SettingLines.Line line : SettingLines.read(text)) {
                Setting setting = Setting.forFileKey(line.name())
                        .orElseThrow(() ->
                                new InvalidSettingsException(file + ", line " + line.number() + ": unknown setting '"
                                        + line.name() + "'. Remove it, or see --help for the valid names."));
                values.put(setting, line.value());
            }
            checkLegacyDataDirectory(file, text, values);
        } catch (CharacterCodingException noText) {
            throw new InvalidSettingsException(file + " is not valid UTF-8. Save it as UTF-8.");
        } catch (IOException e) {
            throw new InvalidSettingsException("Cannot read the settings file " + file + " (" + e
                    + "). --config expects a file with lines such as WRITE_QUORUM=2.");
        } catch (SettingLines.AmbiguousLineException ambiguous) {
            throw new InvalidSettingsException(file + ", " + ambiguous.getMessage() + ".");
        }
        return new PropertiesFile(file.toString(), values);
    }

    /**
     * Release 0.1 treated quotes and comments as part of the value. Data in a directory with such a name must not be
     * silently abandoned.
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
                        + ", but an earlier release read that line as " + directory
                        + " and stored data there. Rename that directory.");
            }
        }
    }
}
