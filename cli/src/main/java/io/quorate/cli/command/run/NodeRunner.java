package io.quorate.cli.command.run;

import io.quorate.cli.command.Output;
import io.quorate.cli.command.ShutdownHook;
import io.quorate.node.EventLoops;
import io.quorate.node.IdleMemory;
import io.quorate.node.Node;
import io.quorate.node.serve.Lifecycle;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.failure.StartupException;
import io.vertx.core.Vertx;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;

/** Runs a single node in this process until a signal shuts it down or it fails. */
final class NodeRunner {
    private static final long CLOSE_SECONDS = 2;

    private final Vertx vertx;
    private final Output output;
    private final CountDownLatch exited = new CountDownLatch(1);
    private final AtomicReference<String> reason = new AtomicReference<>("");

    NodeRunner(Vertx vertx, Output output) {
        this.vertx = vertx;
        this.output = output;
    }

    void exited(Node node, String line) {
        reason.set(line);
        exited.countDown();
    }

    /** Returns the exit code if the node fails. After a signal, the shutdown hook exits the process. */
    int run(Node node, Runnable onStarted) throws StartupException {
        return run(node, Lifecycle.NONE, onStarted);
    }

    int run(Node node, Lifecycle lifecycle, Runnable onStarted) throws StartupException {
        ShutdownHook hook = ShutdownHook.graceful(() -> {
            node.stop();
            lifecycle.stopped();
        });
        boolean started = false;
        try {
            node.start();
            try {
                lifecycle.started();
            } catch (StartupException e) {
                node.stop();
                throw e;
            }
            started = true;
        } finally {
            if (!started) {
                hook.cancel();
                close();
            }
        }
        onStarted.run();
        IdleMemory.start();
        try {
            exited.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        hook.cancel();
        output.note(lifecycle.explain(String.valueOf(reason.get())));
        lifecycle.stopped();
        close();
        return ExitCode.FAILED;
    }

    private void close() {
        if (!EventLoops.close(vertx, CLOSE_SECONDS)) {
            output.note("Timed out while closing the event loops.");
        }
    }
}
