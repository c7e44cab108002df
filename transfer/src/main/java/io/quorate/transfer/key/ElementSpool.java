package io.quorate.transfer.key;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Element;
import io.quorate.api.Element.Kind;
import io.quorate.core.collection.CompactSize;
import io.quorate.core.redis.Arguments;
import io.quorate.platform.failure.FileFailure;
import io.quorate.redis.transfer.Elements;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The elements of one collection, in chunks. All but the last chunk are in an unnamed temporary file, so that a collection
 * of any size is known to be complete before any of it is written. Not thread-safe.
 */
public final class ElementSpool implements Iterable<Element>, AutoCloseable {
    public static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

    private static final int CHUNK_ELEMENTS = 500;

    /** A larger element is a chunk of its own. */
    private static final int CHUNK_BYTES = 128 << 10;

    private final List<Element> last = new ArrayList<>();

    /** Where each chunk starts in the file, and where the file ends. */
    private final List<Long> offsets = new ArrayList<>(List.of(0L));

    private final Path directory;
    private @Nullable FileChannel file;
    private long lastBytes;
    private long bytes;
    private long compactBytes;
    private long length;
    private boolean hasExpiringField;

    public ElementSpool() {
        this(TEMPORARY);
    }

    /** @param directory where the file is created */
    public ElementSpool(Path directory) {
        this.directory = directory;
    }

    public static ElementSpool of(Stream<Element> elements) {
        ElementSpool spool = new ElementSpool();
        elements.forEachOrdered(spool::add);
        return spool;
    }

    /** Whether these are one or more elements of a collection of this type. */
    public static boolean areOfType(List<Element> elements, String type) {
        return !elements.isEmpty()
                && elements.stream().allMatch(each -> each.kind().type().equals(type));
    }

    public void add(Element element) {
        long size = element.bytes();
        if (last.size() == CHUNK_ELEMENTS || (!last.isEmpty() && lastBytes + size > CHUNK_BYTES)) {
            spill();
        }
        last.add(element);
        lastBytes += size;
        bytes += size;
        hasExpiringField |= element.kind() == Kind.EXPIRING_FIELD;
        if (element.kind() == Kind.STRING_HEADER) {
            length = Math.max(0, Arguments.number(element.part("length")).orElse(0L));
        } else if (element.kind().compareTo(Kind.ENTRY) <= 0 || element.kind() == Kind.EXPIRING_FIELD) {
            length++;
        }
        compactBytes += CompactSize.ofElement(element, length);
    }

    private void spill() {
        try {
            if (file == null) {
                file = FileChannel.open(
                        Files.createTempFile(directory, "quorate-collection", ""),
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
            }
            for (ByteBuffer packed = Elements.pack(last).asBuffer(); packed.hasRemaining(); ) {
                file.write(packed);
            }
            offsets.add(file.position());
        } catch (IOException e) {
            throw new SpoolException(directory, e);
        }
        last.clear();
        lastBytes = 0;
    }

    public boolean isEmpty() {
        return last.isEmpty();
    }

    public boolean hasExpiringField() {
        return hasExpiringField;
    }

    /** The sum of {@link Element#bytes}. */
    public long bytes() {
        return bytes;
    }

    long compactBytes() {
        return compactBytes;
    }

    /** The spool must not be empty. */
    public CollectionSummary summary() {
        return new CollectionSummary(last.getFirst().kind().type(), length);
    }

    public int chunks() {
        return offsets.size();
    }

    public List<Element> chunk(int number) {
        if (number == chunks() - 1) {
            return List.copyOf(last);
        }
        long start = offsets.get(number);
        ByteBuffer packed = ByteBuffer.allocate(Math.toIntExact(offsets.get(number + 1) - start));
        try {
            while (packed.hasRemaining()) {
                if (Objects.requireNonNull(file).read(packed, start + packed.position()) < 0) {
                    throw new EOFException();
                }
            }
        } catch (IOException e) {
            throw new SpoolException(directory, e);
        }
        return Elements.unpack(Bytes.wrap(packed.array()));
    }

    /** Adds the elements to a checksum. */
    public void addTo(CRC32C checksum) {
        for (int number = 0; number < chunks(); number++) {
            checksum.update(Elements.pack(chunk(number)).asBuffer());
        }
    }

    @Override
    public Iterator<Element> iterator() {
        if (file == null) {
            return Collections.unmodifiableList(last).iterator();
        }
        return IntStream.range(0, chunks())
                .boxed()
                .flatMap(number -> chunk(number).stream())
                .iterator();
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            throw new SpoolException(directory, e);
        }
    }

    /** The temporary file cannot be used. The message is for the user. */
    public static final class SpoolException extends UncheckedIOException {
        SpoolException(Path directory, IOException cause) {
            super(
                    "A large collection cannot be buffered in " + directory + ": "
                            + FileFailure.reason(cause)
                            + (directory.equals(TEMPORARY)
                                    ? ". Choose another directory with QUORATE_JAVA_OPTS=-Djava.io.tmpdir=DIR."
                                    : "."),
                    cause);
        }
    }
}
