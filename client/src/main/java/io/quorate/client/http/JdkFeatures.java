package io.quorate.client.http;

import java.net.http.HttpClient;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;

/** Uses JDK 21 features where they are available, since the client also runs on JDK 17. */
public final class JdkFeatures {
    private static final String THREAD_NAME = "quorate-client-";

    private JdkFeatures() {}

    /** Returns an executor for blocking tasks: virtual threads, or a cached pool before JDK 21. */
    public static Executor threads() {
        try {
            Object virtual = Thread.class.getMethod("ofVirtual").invoke(null);
            Class<?> builder = Class.forName("java.lang.Thread$Builder");
            Object named = builder.getMethod("name", String.class, long.class).invoke(virtual, THREAD_NAME, 0L);
            ThreadFactory factory = (ThreadFactory) builder.getMethod("factory").invoke(named);
            return task -> factory.newThread(task).start();
        } catch (ReflectiveOperationException before21) {
            return Executors.newCachedThreadPool(JdkFeatures::daemon);
        }
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task);
        thread.setName(THREAD_NAME + thread.getId());
        thread.setDaemon(true);
        return thread;
    }

    /** Closes all connections; before JDK 21 the idle ones stay until the client is garbage collected. */
    static void shutDown(HttpClient http) {
        try {
            HttpClient.class.getMethod("shutdownNow").invoke(http);
        } catch (ReflectiveOperationException before21) {
            // There is no way to close the idle connections.
        }
    }
}
