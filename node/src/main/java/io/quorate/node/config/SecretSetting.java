package io.quorate.node.config;

import io.quorate.api.Bytes;
import io.quorate.core.access.Passwords;
import io.quorate.platform.text.TextDecoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A confidential value that is given directly or in a file. Messages never quote it. */
public final class SecretSetting {
    private static final int MAX_BYTES = 4 << 10;

    private final Optional<String> value;
    private final Setting fileSetting;
    private final Optional<String> file;

    SecretSetting(Settings settings, Setting direct, Setting fileSetting) {
        this.value = settings.given(direct);
        this.fileSetting = fileSetting;
        this.file = settings.given(fileSetting);
    }

    public Optional<String> read() throws InvalidSettingsException {
        return file.isPresent() ? Optional.of(read(fileSetting, file.get())) : value;
    }

    /** Returns the file's text without a byte-order mark and surrounding white space. */
    public static String read(Setting setting, String file) throws InvalidSettingsException {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            byte[] content = in.readNBytes(MAX_BYTES + 1);
            String value = content.length > MAX_BYTES
                    ? ""
                    : TextDecoding.decode(Bytes.wrap(content)).strip();
            if (value.isEmpty() || value.lines().count() > 1 || Passwords.hasEncodingError(value)) {
                throw new InvalidSettingsException(
                        setting + ", " + file + ", must have one line of text, with at most " + MAX_BYTES + " bytes.");
            }
            return value;
        } catch (IOException unreadable) {
            throw new InvalidSettingsException("Cannot read " + setting + ", " + file + " ("
                    + unreadable.getClass().getSimpleName()
                    + "). Check its path, its permissions, and that it is UTF-8.");
        }
    }
}
