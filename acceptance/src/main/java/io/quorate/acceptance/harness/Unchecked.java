package io.quorate.acceptance.harness;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Runs I/O whose failure means a broken machine, and ends the run. */
public final class Unchecked {
    private Unchecked() {}

    /** I/O with a result. */
    public interface Call<T> {
        T call() throws IOException;
    }

    /** Throws {@link UncheckedIOException} in place of an {@link IOException}. */
    public static <T> T io(Call<T> call) {
        try {
            return call.call();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
