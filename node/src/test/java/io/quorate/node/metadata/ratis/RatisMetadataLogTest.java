package io.quorate.node.metadata.ratis;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RatisMetadataLogTest extends MetadataLogContract {
    @TempDir
    private Path directory;

    @Override
    GroupUnderTest group(int controllers, long snapshotEveryEntries) {
        return RatisGroups.start(directory, controllers, snapshotEveryEntries);
    }
}
