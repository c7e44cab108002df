package io.quorate.storage.store.cache;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A range of addresses whose memory is taken from the operating system on demand, and returned at once. The JDK's direct
 * memory would wait for a garbage collection, and then remain in the C heap. Not thread-safe.
 */
@SuppressWarnings("restricted") // The launcher enables native access, which RocksDB needs too.
final class NativeRegion {
    /** A multiple of every page size. */
    static final int STEP_BYTES = 64 << 10;

    private static final int PROT_NONE = 0;
    private static final int PROT_READ_WRITE = 3;
    private static final int MAP_PRIVATE_ANONYMOUS = "Linux".equals(System.getProperty("os.name")) ? 0x22 : 0x1002;
    private static final int MAP_FIXED = 0x10;
    private static final long MAP_FAILED = -1;

    private static final MethodHandle MMAP = function(
            "mmap", FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG));
    private static final MethodHandle MUNMAP =
            function("munmap", FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG));

    /** An access beyond the limit of this buffer, which is the size of the region, throws. */
    final ByteBuffer buffer;

    private final MemorySegment segment;

    /** Reserves addresses until the buffer is unreachable. The region is empty. */
    NativeRegion(int maxBytes) {
        long reserved = Math.max(STEP_BYTES, maxBytes);
        long address = map(0, reserved, PROT_NONE);
        segment = MemorySegment.ofAddress(address).reinterpret(reserved, Arena.ofAuto(), _ -> unmap(address, reserved));
        buffer = segment.asByteBuffer().order(ByteOrder.nativeOrder()).limit(0);
    }

    /** @param bytes a multiple of {@link #STEP_BYTES}; those that are added are zero */
    void resize(int bytes) {
        int before = buffer.limit();
        if (bytes > buffer.capacity()) {
            throw new IllegalArgumentException("The region has only " + buffer.capacity() + " bytes");
        } else if (bytes != before) {
            map(
                    segment.address() + Math.min(before, bytes),
                    Math.abs(bytes - before),
                    bytes > before ? PROT_READ_WRITE : PROT_NONE);
            buffer.limit(bytes);
        }
    }

    /** Copies bytes within the region. The ranges may overlap. */
    void move(int from, int to, int bytes) {
        MemorySegment.copy(segment, from, segment, to, bytes);
    }

    private static long map(long at, long bytes, int protection) {
        long result;
        try {
            result = (long)
                    MMAP.invokeExact(at, bytes, protection, MAP_PRIVATE_ANONYMOUS | (at == 0 ? 0 : MAP_FIXED), -1, 0L);
        } catch (Throwable e) {
            throw new IllegalStateException("Cannot call mmap", e);
        }
        if (result == MAP_FAILED) {
            throw new OutOfMemoryError("Cannot map " + bytes + " bytes for the record cache");
        }
        return result;
    }

    private static void unmap(long address, long bytes) {
        try {
            var _ = (int) MUNMAP.invokeExact(address, bytes);
        } catch (Throwable e) {
            throw new IllegalStateException("Cannot call munmap", e);
        }
    }

    private static MethodHandle function(String name, FunctionDescriptor signature) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature);
    }
}
