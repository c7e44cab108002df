package io.quorate.client.call;

import io.quorate.api.Command;
import io.quorate.client.WriteOptions;
import io.quorate.client.WriteResult;
import io.quorate.client.http.Address;
import io.quorate.client.http.Transport;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.protocol.KeyRequests;
import io.quorate.client.protocol.Scope;
import io.quorate.client.routing.Router;
import io.quorate.client.timing.VirtualTiming;
import java.time.Duration;
import java.util.Optional;

/** Builds calls whose replies a test supplies itself. */
final class Calls {
    static final ClientCalls DEFAULT = new ClientCalls(
            new CallRunner(
                    _ -> new Router.Unavailable("no cluster", false),
                    new Unused(),
                    new VirtualTiming(),
                    new ClientSettings(Duration.ZERO, Duration.ZERO, Duration.ZERO, 1, 1, 1, "", Optional.empty()),
                    Runnable::run),
            Scope.DEFAULT);

    private Calls() {}

    private record Unused() implements Transport {
        @Override
        public WireReply send(Address address, WireRequest request, long timeoutMillis, int maxBodyBytes) {
            throw new AssertionError("no request is sent");
        }

        @Override
        public void close() {}
    }

    static PreparedWrite<WriteResult> prepared(Command command) {
        return PreparedWrite.single(
                KeyRequests.write(Scope.DEFAULT.target(command.key()), command, WriteOptions.defaults()));
    }
}
