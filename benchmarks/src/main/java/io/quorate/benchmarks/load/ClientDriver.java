package io.quorate.benchmarks.load;

import io.quorate.api.Bytes;
import io.quorate.api.Value;
import io.quorate.benchmarks.wire.Content;
import io.quorate.client.ListOptions;
import io.quorate.client.PageResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReadResult;
import io.quorate.client.Refusal;
import io.quorate.client.WriteResult;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends requests through the Java client, with one virtual thread per request in flight. The client manages the
 * connections.
 */
final class ClientDriver implements Driver {
    private static final long IDLE_NANOS = 200_000;

    private final List<String> addresses;
    private final Content content;

    /** @param addresses the addresses of controllers or workers */
    ClientDriver(List<String> addresses, Content content) {
        this.addresses = List.copyOf(addresses);
        this.content = content;
    }

    @Override
    public void run(Workload workload, Load concurrency, Duration timeout) {
        var builder = QuorateClient.builder().maxInFlight(concurrency.inFlight());
        addresses.forEach(builder::address);
        try (QuorateClient client = builder.build()) {
            new Calls(client, content, workload, System.nanoTime() + timeout.toNanos()).run(concurrency);
        }
    }

    /** The calls of one run. Access to the workload is synchronized. */
    private record Calls(QuorateClient client, Content content, Workload workload, long deadlineNanos) {
        void run(Load concurrency) {
            Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
            List<Thread> threads = new ArrayList<>();
            for (int i = 0; i < concurrency.inFlight(); i++) {
                int number = i / concurrency.depth();
                threads.add(Thread.ofVirtual()
                        .uncaughtExceptionHandler((thread, thrown) -> failures.add(thrown))
                        .start(() -> callUntilFinished(number)));
            }
            threads.forEach(Calls::join);
            Throwable thrown = failures.peek();
            if (thrown != null) {
                throw new LostServerException(String.valueOf(thrown.getMessage()), thrown);
            }
        }

        private static void join(Thread thread) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new LostServerException("Interrupted.", e);
            }
        }

        private void callUntilFinished(int number) {
            Request request = new Request();
            while (true) {
                boolean due;
                synchronized (workload) {
                    if (workload.isFinished()) {
                        return;
                    }
                    due = workload.next(number, request);
                }
                if (due) {
                    call(request);
                } else {
                    LockSupport.parkNanos(IDLE_NANOS);
                }
                if (System.nanoTime() - deadlineNanos > 0) {
                    throw new LostServerException("The load did not finish in time.");
                }
            }
        }

        private void call(Request request) {
            boolean again = true;
            while (again) {
                String error = execute(request);
                synchronized (workload) {
                    if (error.isEmpty()) {
                        again = workload.done(request);
                    } else {
                        workload.failed(request, error);
                        again = false;
                    }
                }
            }
        }

        /** Executes the request. Returns the error message, or an empty string on success. */
        private String execute(Request request) {
            request.found = Content.NO_STAMP;
            ByteBuffer key = ByteBuffer.allocate(Content.KEY_BYTES);
            Content.key(key, request.key);
            Bytes bytes = Bytes.wrap(key.array());
            return switch (request.action) {
                case GET, READ_THEN_WRITE -> read(bytes, request);
                case PUT, INSERT -> write(bytes, request.stamp);
                case SCAN -> scan(bytes.slice(0, Content.KEY_BYTES - 2), request.count);
            };
        }

        private String read(Bytes key, Request request) {
            return switch (client.get(key)) {
                case ReadResult.Found found -> {
                    ByteBuffer value = found.value().bytes().asBuffer();
                    request.found = Content.stampAt(value, value.position(), value.remaining());
                    yield "";
                }
                case ReadResult.Missing missing -> "";
                case ReadResult.NotServed(Refusal refusal) -> refusal.detail();
            };
        }

        private String write(Bytes key, long stamp) {
            ByteBuffer value = ByteBuffer.allocate(content.valueBytes());
            content.value(value, stamp);
            return switch (client.put(key, Value.raw(Bytes.wrap(value.array()), Value.OCTET_STREAM))) {
                case WriteResult.Applied applied -> "";
                case WriteResult.ConditionFailed failed -> "an unconditional write reported a failed condition";
                case WriteResult.NotApplied(Refusal refusal) -> refusal.detail();
                case WriteResult.Unknown unknown -> "the outcome of a write is unknown";
            };
        }

        private String scan(Bytes prefix, int count) {
            return switch (client.page(ListOptions.of(prefix).withValues().pageSize(count))) {
                case PageResult.Page page -> "";
                case PageResult.NotServed(Refusal refusal) -> refusal.detail();
            };
        }
    }
}
