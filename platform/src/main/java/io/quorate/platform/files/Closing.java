package io.quorate.platform.files;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes a resource and only logs a failure, so that the remaining resources are still closed. */
public final class Closing {
    private static final Logger LOG = LoggerFactory.getLogger(Closing.class);

    private Closing() {}

    public static void quietly(AutoCloseable closeable) {
        try {
            closeable.close();
        } catch (Exception e) {
            LOG.warn("Failed to close {}", closeable, e);
        }
    }
}
