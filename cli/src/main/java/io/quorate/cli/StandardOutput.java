package io.quorate.cli;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the process is connected to, which knows why something could not be written: those who print do not ask. */
public final class StandardOutput extends FilterOutputStream {
    /** How the system says that nobody reads any more, as in {@code quorate scan | head}. */
    private static final String BROKEN_PIPE = "Broken pipe";

    private volatile @Nullable IOException failure;

    StandardOutput(OutputStream out) {
        super(out);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        try {
            out.write(bytes, from, length);
        } catch (IOException e) {
            failure = failure == null ? e : failure;
            throw e;
        }
    }

    /** Why it lacks something that somebody waits for. */
    Optional<String> failure() {
        return Optional.ofNullable(failure)
                .map(why -> String.valueOf(why.getMessage()))
                .filter(why -> !why.equals(BROKEN_PIPE));
    }

    /** The stream that everything is printed to. */
    PrintStream printer() {
        return new PrintStream(this, false, StandardCharsets.UTF_8);
    }
}
