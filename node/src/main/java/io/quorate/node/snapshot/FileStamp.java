package io.quorate.node.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the file system says about a file, in parts that different operations change. Each is a word that is only compared.
 *
 * @param identity the inode and its birth time, which change when another file takes the name
 * @param modified changes with a write, unless the writer sets it back, as {@code cp -p} does
 * @param changed changes with any write, and with {@code access}; nobody can set it back
 * @param access the owner, the permissions and the number of links
 */
record FileStamp(String identity, String modified, String changed, String access) {
    /** Returns empty if there is no such file. */
    static Optional<FileStamp> of(Path file) throws IOException {
        Map<String, Object> all;
        try {
            all = Files.readAttributes(file, "unix:ino,creationTime,lastModifiedTime,ctime,uid,gid,mode,nlink");
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
        return Optional.of(new FileStamp(
                join(all, "ino", "creationTime"),
                join(all, "lastModifiedTime"),
                join(all, "ctime"),
                join(all, "uid", "gid", "mode", "nlink")));
    }

    private static String join(Map<String, Object> attributes, String... names) {
        return Stream.of(names)
                .map(name -> String.valueOf(attributes.get(name)))
                .collect(Collectors.joining("/"));
    }
}
