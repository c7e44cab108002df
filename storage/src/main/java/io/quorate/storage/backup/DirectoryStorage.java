package io.quorate.storage.backup;

import io.quorate.api.Bytes;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Stores backup files in a directory. Only {@link #create} creates directories, so that nothing is written to the empty
 * mount point of a missing disk.
 *
 * @param durable whether {@link #put} syncs the file before it returns
 */
record DirectoryStorage(Path root, boolean durable) implements Storage {

    /** The nodes that write to one target may run under different accounts of one group. */
    private static final FileAttribute<?> OWNER_AND_GROUP = Directories.permissions("rwxrwx---");

    @Override
    public void create(List<String> directories) {
        try {
            Directories.create(root, OWNER_AND_GROUP);
            for (String directory : directories) {
                Directories.create(root.resolve(directory), OWNER_AND_GROUP);
            }
        } catch (IOException e) {
            throw BackupException.of("cannot create " + root, e);
        }
    }

    @Override
    public void put(String name, Bytes content) {
        Path file = root.resolve(name);
        Path temporary = root.resolve(
                name + "." + ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE) + DurableFiles.TEMPORARY_SUFFIX);
        try {
            try {
                write(temporary, content.asBuffer());
                Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(temporary);
            }
            sync(file.resolveSibling("."));
        } catch (IOException e) {
            throw BackupException.of("cannot write to " + root, e);
        }
    }

    private void write(Path file, ByteBuffer content) throws IOException {
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            while (content.hasRemaining()) {
                out.write(content);
            }
            if (durable) {
                out.force(true);
            }
        }
    }

    private void sync(Path directory) throws IOException {
        if (durable) {
            Directories.sync(directory);
        }
    }

    @Override
    public Optional<Bytes> get(String name) {
        try {
            if (Files.size(root.resolve(name)) > BackupFormatV1.MAX_BYTES) {
                throw new BackupException.LostFile(name, "is corrupt: it exceeds the maximum size");
            }
            return Optional.of(Bytes.wrap(Files.readAllBytes(root.resolve(name))));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        } catch (IOException e) {
            throw BackupException.of("cannot read " + root.resolve(name), e);
        }
    }

    @Override
    public List<String> list(String directory) {
        try {
            return DurableFiles.names(root.resolve(directory)).stream()
                    .map(name -> directory + "/" + name)
                    .toList();
        } catch (NoSuchFileException absent) {
            return List.of();
        } catch (IOException e) {
            throw BackupException.of("cannot read " + root, e);
        }
    }

    @Override
    public void delete(String name) {
        try {
            Files.deleteIfExists(root.resolve(name));
        } catch (IOException e) {
            throw BackupException.of("cannot delete " + root.resolve(name), e);
        }
    }
}
