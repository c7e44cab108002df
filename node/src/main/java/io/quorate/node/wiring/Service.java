package io.quorate.node.wiring;

import io.quorate.platform.failure.StartupException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.slf4j.LoggerFactory;

/** What can be started and stopped, also several times: a node, one of its roles, or a loop of its worker. */
public interface Service {
    /** Returns when it accepts connections. */
    void start() throws StartupException;

    /** Shuts down gracefully, with a timeout. Has no effect if it is not running. */
    void stop();

    boolean isRunning();

    /** Starts all at once, and waits for all. Throws the failure of the first in the list that has one. */
    static void startAll(List<? extends Service> services) throws StartupException {
        List<Future<Service>> starts = inParallel(services, service -> () -> {
            service.start();
            return service;
        });
        for (Future<Service> start : starts) {
            if (start.state() == Future.State.FAILED) {
                if (start.exceptionNow() instanceof StartupException failure) {
                    throw failure;
                }
                throw new IllegalStateException("The node has failed to start", start.exceptionNow());
            }
        }
    }

    /** Stops all at once, and waits for all. */
    static void stopAll(List<? extends Service> services) {
        inParallel(services, service -> Executors.callable(service::stop, service)).stream()
                .filter(stop -> stop.state() == Future.State.FAILED)
                .forEach(stop ->
                        LoggerFactory.getLogger(Service.class).error("A shutdown has failed", stop.exceptionNow()));
    }

    private static List<Future<Service>> inParallel(
            List<? extends Service> services, Function<Service, Callable<Service>> step) {
        try (ExecutorService threads = Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().name("service").factory())) {
            return services.stream().map(step).map(threads::submit).toList();
        }
    }
}
