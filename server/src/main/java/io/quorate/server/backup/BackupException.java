package io.quorate.server.backup;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/** A backup cannot be read or written. The message is one line for the operator, and never has a secret. */
public class BackupException extends RuntimeException {
    private static final int MAX_CHARS = 2_000;

    public BackupException(String line) {
        super(line.substring(0, Math.min(line.length(), MAX_CHARS)).replace('\n', ' '));
    }

    /** One line for any failure of work on a backup, which must not end a process that serves. */
    public static String describe(Throwable failure) {
        return String.valueOf(
                (failure instanceof BackupException ? failure : new BackupException(failure.toString())).getMessage());
    }

    static BackupException of(String what, IOException cause) {
        String reason = switch (cause) {
            case NoSuchFileException _ -> "no such file or folder";
            case AccessDeniedException _ -> "permission denied";
            case FileSystemException failure -> Objects.requireNonNullElse(failure.getReason(), "it is not a folder");
            default -> String.valueOf(cause.getMessage());
        };
        return new BackupException(what + ": " + reason);
    }

    /** One file is damaged or missing; the others may still be of use. */
    public static final class LostFile extends BackupException {
        final String name;

        LostFile(String name, String problem) {
            super("the backup's file " + name + " " + problem);
            this.name = name;
        }
    }
}
