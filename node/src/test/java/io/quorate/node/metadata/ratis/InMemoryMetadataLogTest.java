package io.quorate.node.metadata.ratis;

class InMemoryMetadataLogTest extends MetadataLogContract {
    @Override
    GroupUnderTest group(int controllers, long snapshotEveryEntries) {
        InMemoryMetadataGroup group = new InMemoryMetadataGroup(controllers, snapshotEveryEntries);
        return new GroupUnderTest(controllers, group::open);
    }
}
