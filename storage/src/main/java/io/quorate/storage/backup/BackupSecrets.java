package io.quorate.storage.backup;

import io.quorate.api.Bytes;
import io.quorate.platform.text.TextDecoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The files that hold a node's backup secrets. Their contents never leave the process.
 *
 * @param keyFile holds the encryption key; empty if backups are not encrypted
 * @param s3File holds the S3 credentials
 */
public record BackupSecrets(Optional<Path> keyFile, Optional<Path> s3File) {
    public static final BackupSecrets NONE = new BackupSecrets(Optional.empty(), Optional.empty());

    private static final int MIN_KEY_CHARS = 32;
    private static final int MAX_FILE_BYTES = 1 << 16;

    Optional<Bytes> key() {
        return keyFile.map(file -> {
            String key = text(file).strip();
            if (key.length() < MIN_KEY_CHARS) {
                throw new BackupException("the key in " + file + " is shorter than " + MIN_KEY_CHARS
                        + " characters: generate one with 'openssl rand -hex 32'");
            }
            return Bytes.utf8(key);
        });
    }

    static String text(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return TextDecoding.decode(Bytes.wrap(in.readNBytes(MAX_FILE_BYTES)));
        } catch (CharacterCodingException binary) {
            throw new BackupException(file + " is not a text file");
        } catch (IOException e) {
            throw BackupException.of("cannot read " + file, e);
        }
    }
}
