package io.quorate.platform.files;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Reads the files on the class path. A relative name is resolved against the package of the owner. */
public final class Resources {
    private Resources() {}

    public static Bytes read(Class<?> owner, String name) {
        try (InputStream in = owner.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("missing resource " + name);
            }
            return Bytes.wrap(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String text(Class<?> owner, String name) {
        return new String(read(owner, name).toArray(), StandardCharsets.UTF_8);
    }
}
