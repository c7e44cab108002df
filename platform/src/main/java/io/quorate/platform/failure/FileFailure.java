package io.quorate.platform.failure;

import io.quorate.platform.text.Printable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.util.zip.ZipException;

/** Explains why a file could not be read or written. */
public final class FileFailure {
    private FileFailure() {}

    /** Returns the reason as a clause without a final period. */
    public static String reason(Exception failure) {
        String message = String.valueOf(failure.getMessage());
        return Printable.of(
                switch (failure) {
                    case CharacterCodingException _ -> "it is not UTF-8 or UTF-16; save it as UTF-8";
                    case EOFException _ -> "the file is truncated; copy or download it again";
                    case ZipException _ -> "the gzip data is corrupted (" + message + "); copy or download it again";
                    case IOException plain
                    when plain.getClass() == IOException.class -> message.replaceFirst("\\.$", "");
                    default -> failure.getClass().getSimpleName().replace("Exception", "") + " (" + message + ")";
                });
    }
}
