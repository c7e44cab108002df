package io.quorate.platform.net;

import io.quorate.platform.files.Directories;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.net.ConnectException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file of a listening Unix domain socket. A socket is created with the permissions of the umask, so it is bound in a
 * private directory, and moved to its path once it has its own.
 */
public final class SocketFile {
    /** The size of {@code sun_path} on Linux, without the terminating zero. */
    private static final int MAX_PATH_BYTES = 107;

    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
    private static final int O_PATH = 0x200000;
    private static final int TYPE_BITS = 0xF000;
    private static final int TYPE_SOCKET = 0xC000;
    private static final int RANDOM_DIGITS = 5;

    private final Path path;
    private final Path directory;

    /** Identifies the file once it is published. */
    private @Nullable Object key;

    private SocketFile(Path path) {
        this.path = path;
        this.directory =
                path.resolveSibling("." + HexFormat.of().toHexDigits(new SecureRandom().nextLong(), RANDOM_DIGITS));
    }

    /** Checks that the path is free or has only the socket of a process that has ended, and creates the directory. */
    public static SocketFile prepare(Path path) throws IOException {
        if (!Files.isDirectory(path.toAbsolutePath().resolveSibling(""))) {
            throw new IOException("its directory does not exist");
        }
        SocketFile file = new SocketFile(addressable(path));
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            requireStale(file.path);
        }
        Files.createDirectory(file.directory, Directories.permissions("rwx------"));
        return file;
    }

    /**
     * Returns a name for the path that fits into a socket's address. On Linux, a descriptor stands for a directory whose path
     * is too long; it stays open for the life of the process.
     */
    static Path addressable(Path path) throws IOException {
        Path name = path;
        if (!fits(name) && Files.isDirectory(DESCRIPTORS)) {
            name = DESCRIPTORS.resolve(open(path.toAbsolutePath().resolveSibling("")) + "/" + path.getFileName());
        }
        if (!fits(name)) {
            throw new IOException("the path is too long for a socket");
        }
        return name;
    }

    private static boolean fits(Path path) {
        return Stream.of(path, path.resolveSibling("." + "0".repeat(RANDOM_DIGITS) + "/s"))
                .allMatch(each -> each.toString().getBytes(StandardCharsets.UTF_8).length <= MAX_PATH_BYTES);
    }

    @SuppressWarnings("restricted") // The launcher enables native access, which RocksDB needs too.
    private static int open(Path directory) throws IOException {
        Linker linker = Linker.nativeLinker();
        int descriptor;
        try (Arena arena = Arena.ofConfined()) {
            descriptor = (int) linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("open"),
                            FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT))
                    .invokeExact(arena.allocateFrom(directory.toString()), O_PATH);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call the C library", e);
        }
        if (descriptor < 0) {
            throw new IOException("its directory cannot be opened");
        }
        return descriptor;
    }

    private static void requireStale(Path path) throws IOException {
        if (((int) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS) & TYPE_BITS) != TYPE_SOCKET) {
            throw new IOException("the file exists and is not a socket");
        }
        try {
            SocketChannel.open(UnixDomainSocketAddress.of(path)).close();
        } catch (ConnectException stale) {
            return;
        }
        throw new IOException("another process is listening on it");
    }

    /** The path to which the socket must be bound. */
    public Path bindPath() {
        return directory.resolve("s");
    }

    /** Gives the bound socket its permission bits and its path. */
    public void publish(int mode) throws IOException {
        Files.setAttribute(bindPath(), "unix:mode", mode);
        Files.move(bindPath(), path, StandardCopyOption.ATOMIC_MOVE);
        key = keyOfPath();
        Files.delete(directory);
    }

    private Object keyOfPath() throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                .fileKey();
    }

    /** Removes what this object has created, but not a socket with which another process has replaced it. */
    public void delete() throws IOException {
        if (key == null) {
            Files.deleteIfExists(bindPath());
            Files.deleteIfExists(directory);
        } else if (Files.exists(path, LinkOption.NOFOLLOW_LINKS) && key.equals(keyOfPath())) {
            Files.delete(path);
        }
    }
}
