package io.quorate.storage.store;

import io.quorate.core.port.KeyValueStore;
import io.quorate.storage.store.json.JsonStore;
import io.quorate.storage.store.rocksdb.RocksStore;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A process that applies seeded random steps until it is killed, and prints the step count after each sync. */
final class CrashingWriter {
    static final int PARTITION = 7;
    private static final int STEPS_PER_SYNC = 3;

    private CrashingWriter() {}

    /** Arguments: the storage engine, the directory and the seed. */
    public static void main(String[] args) throws Exception {
        PrintStream progress = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        ReplicaModel model = new ReplicaModel(PARTITION, Long.parseLong(args[2]));
        try (KeyValueStore store = open(args[0], Path.of(args[1]))) {
            while (!progress.checkError()) {
                for (int i = 0; i < STEPS_PER_SYNC; i++) {
                    model.step(store);
                }
                store.sync();
                progress.println(model.size());
            }
        }
    }

    static KeyValueStore open(String which, Path directory) throws StoreOpenException {
        return switch (which) {
            case "rocksdb" -> RocksStore.open(directory, RocksMemory.allocate(RocksSettings.DEFAULT));
            case "json" -> JsonStore.open(directory);
            default -> throw new IllegalArgumentException(which);
        };
    }
}
