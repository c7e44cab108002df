package io.quorate.node.jvm;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Measures the memory that a cache may borrow: what neither this process nor its neighbors use, less a reserve (ADR 148).
 * Only Linux reports that, so other systems have none. Thread-safe.
 */
public final class SpareMemory {
    /** The reserve for what is allocated between two measurements, apart from the heap. */
    private static final long RESERVE_BYTES = 16L << 20;

    private static final int PAGE_CACHE_DIVISOR = 16;

    /** A collection may copy the young generation, which is at most this fraction (1/n) of the heap, while no cache can shrink. */
    private static final int YOUNG_DIVISOR = 3;

    private static final int MAX_FILE_BYTES = 8 << 10;
    private static final int KIB = 1 << 10;

    public static final SpareMemory PROCESS =
            new SpareMemory(Path.of("/"), JvmOptions.memoryBytes(), Runtime.getRuntime()::totalMemory);

    private final long memoryBytes;
    private final LongSupplier heapBytes;

    /** What remains of each limit. The files stay open and share a buffer, because an idle process must not allocate much. */
    private final List<LongSupplier> remaining = new ArrayList<>();

    private final byte[] buffer = new byte[MAX_FILE_BYTES];
    private final Bytes content = Bytes.wrap(buffer);

    /**
     * @param root the directory that contains {@code proc} and {@code sys}
     * @param memoryBytes the limit of this process
     * @param heapBytes the current size of its heap
     */
    SpareMemory(Path root, long memoryBytes, LongSupplier heapBytes) {
        this.heapBytes = heapBytes;
        this.memoryBytes = memoryBytes;
        try {
            LongSupplier own = sum(root.resolve("proc/self/status"), "\nVmRSS:");
            // This counts the mapped files, such as code and search indexes, in place of the reserve for the page
            // cache.
            remaining.add(() -> memoryBytes - KIB * own.getAsLong() + memoryBytes / PAGE_CACHE_DIVISOR);
            addMachine(root.resolve("proc"));
            for (String line : Files.readAllLines(root.resolve("proc/self/cgroup"))) {
                String[] fields = line.split(":", 3);
                addGroups(root.resolve("sys/fs/cgroup"), fields[1], fields[2]);
            }
        } catch (IOException | RuntimeException unknown) {
            LoggerFactory.getLogger(SpareMemory.class).debug("Cannot measure the spare memory", unknown);
            remaining.add(() -> 0);
        }
    }

    /** Returns how much more the process may take; negative if it should return memory. */
    public synchronized long bytes() {
        long least = Long.MAX_VALUE;
        try {
            for (LongSupplier limit : remaining) {
                least = Math.min(least, limit.getAsLong());
            }
        } catch (UncheckedIOException unknown) {
            least = 0;
        }
        return least - RESERVE_BYTES - memoryBytes / PAGE_CACHE_DIVISOR - heapBytes.getAsLong() / YOUNG_DIVISOR;
    }

    private void addMachine(Path proc) throws IOException {
        LongSupplier available = sum(proc.resolve("meminfo"), "\nMemAvailable:");
        remaining.add(() -> KIB * available.getAsLong());
        Path overcommit = proc.resolve("sys/vm/overcommit_memory");
        if (Files.isReadable(overcommit) && Files.readAllLines(overcommit).contains("2")) {
            LongSupplier limit = sum(proc.resolve("meminfo"), "\nCommitLimit:");
            LongSupplier committed = sum(proc.resolve("meminfo"), "\nCommitted_AS:");
            remaining.add(() -> KIB * (limit.getAsLong() - committed.getAsLong()));
        }
    }

    /** The limits of all ancestors apply. A container sees its own group as the root, whatever its path is. */
    private void addGroups(Path mount, String controllers, String path) throws IOException {
        for (Path group = Path.of(path); group != null; group = group.getParent()) {
            Path directory = Path.of(mount.toString(), controllers, group.toString());
            if (controllers.isEmpty()) {
                addGroup(directory, "memory.max", "memory.current", "");
                addGroup(directory, "memory.high", "memory.current", "");
            } else if (controllers.equals("memory")) {
                addGroup(directory, "memory.limit_in_bytes", "memory.usage_in_bytes", "total_");
            }
        }
    }

    private void addGroup(Path group, String limitFile, String usageFile, String prefix) throws IOException {
        // Without a limit, the file has "max", or a number of 19 digits.
        if (Files.isReadable(group.resolve(limitFile))
                && Files.readString(group.resolve(limitFile)).strip().matches("\\d{1,18}")) {
            long limit =
                    Long.parseLong(Files.readString(group.resolve(limitFile)).strip());
            LongSupplier usage = sum(group.resolve(usageFile), "");
            LongSupplier reclaimable =
                    sum(group.resolve("memory.stat"), "\n" + prefix + "active_file ", "\n" + prefix + "inactive_file ");
            remaining.add(() -> limit - usage.getAsLong() + reclaimable.getAsLong());
        }
    }

    /** Returns a reader of the sum of the numbers that follow these labels. */
    private LongSupplier sum(Path path, String... names) throws IOException {
        RandomAccessFile file = new RandomAccessFile(path.toFile(), "r");
        List<Bytes> labels = Stream.of(names).map(Bytes::utf8).toList();
        return () -> {
            long sum = 0;
            try {
                file.seek(0);
                int length = file.read(buffer);
                for (Bytes label : labels) {
                    sum += numberAfter(label, length);
                }
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
            return sum;
        };
    }

    private long numberAfter(Bytes label, int length) throws IOException {
        int at = 0;
        while (at < length && !content.hasAt(at, label)) {
            at++;
        }
        if (at >= length) {
            throw new IOException("The kernel does not report " + label);
        }
        long number = 0;
        for (at += label.length(); at < length && buffer[at] != '\n'; at++) {
            number = Character.isDigit(buffer[at]) ? 10 * number + buffer[at] - '0' : number;
        }
        return number;
    }
}
