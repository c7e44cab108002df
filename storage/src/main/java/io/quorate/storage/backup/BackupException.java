package io.quorate.storage.backup;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/** A backup cannot be read or written. The message is one line for the operator and never contains a secret. */
public class BackupException extends RuntimeException {
    private static final int MAX_CHARS = 2_000;

    public BackupException(String line) {
        super(line.substring(0, Math.min(line.length(), MAX_CHARS)).replace('\n', ' '));
    }

    /** Returns a one-line message for any failure of backup work, which must never terminate a serving node. */
    public static String describe(Throwable failure) {
        return String.valueOf(
                (failure instanceof BackupException ? failure : new BackupException(failure.toString())).getMessage());
    }

    static BackupException of(String what, IOException cause) {
        String reason = switch (cause) {
            case NoSuchFileException _ -> "no such file or directory";
            case AccessDeniedException _ -> "permission denied";
            case FileSystemException failure -> Objects.requireNonNullElse(failure.getReason(), "not a directory");
            default -> String.valueOf(cause.getMessage());
        };
        return new BackupException(what + ": " + reason);
    }

    /** One file is corrupt or missing; the rest of the backup may still be usable. */
    public static final class LostFile extends BackupException {
        final String name;

        LostFile(String name, String problem) {
            super("backup file " + name + " " + problem);
            this.name = name;
        }
    }
}
