package io.quorate.node.jvm;

import io.quorate.http.outgoing.HeartbeatJson;
import io.quorate.platform.threads.BackgroundThreads;
import io.quorate.storage.store.StoreOpenException;
import io.quorate.storage.store.rocksdb.shared.RocksLibrary;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/** Initializes on another thread the libraries that a starting node would otherwise wait for one by one (ADR 94). */
public final class Preloading {
    private Preloading() {}

    /** Logging must have been configured. */
    public static CompletableFuture<Void> start() {
        LoggerFactory.getILoggerFactory();
        return CompletableFuture.runAsync(
                Preloading::run,
                task -> Thread.ofPlatform().daemon().name("preload").start(task));
    }

    private static void run() {
        HeartbeatJson.prepare();
        // Links the system calls of all background threads.
        BackgroundThreads.withFullShare("preload").newThread(() -> {}).start();
        // Ratis registers with it.
        ManagementFactory.getPlatformMBeanServer();
        try {
            RocksLibrary.load();
        } catch (StoreOpenException failure) {
            LoggerFactory.getLogger(Preloading.class).debug("The worker will report this", failure);
        }
    }
}
