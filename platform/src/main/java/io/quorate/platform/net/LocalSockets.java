package io.quorate.platform.net;

import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Replaces TCP between the parts of a node that must have no TCP port (ADR 114). Each HTTP port becomes a Unix domain
 * socket in a private directory, and peers connect only in memory. The parts keep their addresses, so a later start may use
 * TCP. Thread-safe.
 */
public final class LocalSockets {
    public static final LocalSockets PROCESS = new LocalSockets();

    /** The longest name of a socket. */
    private static final String LAST_PORT = "65535";

    private volatile @Nullable Path directory;

    private LocalSockets() {}

    /** Turns TCP off for the life of the process. The caller has locked the directory, whose old sockets are removed. */
    public void enable(Path sockets) throws IOException {
        Directories.createPrivate(sockets);
        // A restore may have widened the permissions.
        Files.setAttribute(sockets, "unix:mode", 0700);
        for (Path file : DurableFiles.list(sockets)) {
            Files.delete(file);
        }
        directory = SocketFile.addressable(sockets.resolve(LAST_PORT)).getParent();
    }

    public boolean isEnabled() {
        return directory != null;
    }

    /** Returns the socket that stands for a port, or empty if the process uses TCP. */
    public Optional<Path> path(int port) {
        return Optional.ofNullable(directory).map(sockets -> sockets.resolve(Integer.toString(port)));
    }

    /** Returns the address to bind or to connect to. */
    public SocketAddress address(String ip, int port) {
        return path(port)
                .map(socket -> SocketAddress.domainSocketAddress(socket.toString()))
                .orElseGet(() -> SocketAddress.inetSocketAddress(port, ip));
    }
}
