package io.quorate.acceptance.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Keeps browsers apart from tests in other JVMs that add network interfaces. When an address of the machine changes,
 * Chromium aborts its pending requests with {@code ERR_NETWORK_CHANGED}, and a page that is loading stays blank.
 */
public final class NetworkLock implements AutoCloseable {
    private final FileChannel file;

    private NetworkLock(boolean isShared) {
        try {
            file = FileChannel.open(
                    Path.of("target", "network.lock"),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE);
            file.lock(0, 1, isShared);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static NetworkLock toBrowse() {
        return new NetworkLock(true);
    }

    public static NetworkLock toChangeInterfaces() {
        return new NetworkLock(false);
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
