package io.quorate.http.exchange;

import io.netty.channel.Channel;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.quorate.api.Problem;
import io.quorate.core.cluster.AlignedTicks;
import io.quorate.http.message.HttpDate;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.RequestTarget;
import io.quorate.platform.heap.ClientMemory;
import io.quorate.platform.net.AddressFamilies;
import io.quorate.platform.net.DescriptorBudget;
import io.quorate.platform.net.HostResolver;
import io.quorate.platform.net.LocalSockets;
import io.quorate.platform.net.Origin;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.impl.HttpServerConnection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP server on one event loop, used by both workers and controllers.
 *
 * <p>A {@link ClientConnection} enforces timeouts and backpressure for each connection. Each request becomes an {@link
 * Exchange}, passes the {@link OriginRules} and the {@link AuthFilter}, and is then routed.
 */
public final class HttpListener {
    private static final long TIMEOUT_CHECK_MILLIS = 2_000;
    private static final int ACCEPT_BACKLOG = 1_024;

    private final Vertx vertx;
    private final Context context;
    private final HttpSettings settings;
    private final Consumer<Exchange> routes;
    private final Function<Exchange, Permission> permissions;
    private final RequestMeter meter;
    private final OriginRules origins;
    private final AuthFilter authFilter;
    private final ClientMemory memory;
    private final IdentityHashMap<HttpConnection, ClientConnection> connections = new IdentityHashMap<>();

    /** The connections that are within the limits. */
    private final Set<HttpConnection> admitted = Collections.newSetFromMap(new IdentityHashMap<>());

    private @Nullable HttpServer server;
    private long timeoutTimer = -1;

    /** @param permissions returns the permission that a request requires */
    public HttpListener(
            Vertx vertx,
            Context context,
            HttpSettings settings,
            ClientMemory memory,
            Function<Exchange, Permission> permissions,
            Consumer<Exchange> routes,
            RequestMeter meter) {
        this.vertx = vertx;
        this.context = context;
        this.settings = settings;
        this.routes = routes;
        this.permissions = permissions;
        this.meter = meter;
        this.origins = new OriginRules(settings.allowedHosts());
        this.authFilter = new AuthFilter(settings.access(), settings.certificates(), permissions);
        this.memory = memory;
    }

    /** Starts listening. Completes with the port, or fails with a message for the operator. */
    public Future<Integer> start() {
        Promise<Integer> bound = Promise.promise();
        context.runOnContext(nothing -> {
            HttpServer started = vertx.createHttpServer(options())
                    .connectionHandler(this::connected)
                    .invalidRequestHandler(HttpListener::malformed)
                    .requestHandler(this::requested);
            server = started;
            HostResolver.SYSTEM
                    .bindAddress(context, settings.host())
                    .compose(ip -> AddressFamilies.listen(
                            ip, () -> started.listen(LocalSockets.PROCESS.address(ip, settings.port()))))
                    .onSuccess(listening -> timeoutTimer = vertx.setPeriodic(
                            AlignedTicks.untilNextMillis(System.nanoTime(), TIMEOUT_CHECK_MILLIS),
                            TIMEOUT_CHECK_MILLIS,
                            timer -> checkTimeouts()))
                    .map(listening -> LocalSockets.PROCESS.isEnabled() ? settings.port() : listening.actualPort())
                    .recover(cause -> Future.failedFuture(new IOException(cannotListen(cause), cause)))
                    .onComplete(bound);
        });
        return bound.future();
    }

    /** Stops accepting requests, waits up to the grace period for those in flight, and closes. */
    public Future<Void> close(Duration grace) {
        Promise<Void> closed = Promise.promise();
        context.runOnContext(nothing -> {
            vertx.cancelTimer(timeoutTimer);
            (server == null ? Future.<Void>succeededFuture() : server.shutdown(grace)).onComplete(closed);
        });
        return closed.future();
    }

    private HttpServerOptions options() {
        return new HttpServerOptions()
                .setAcceptBacklog(ACCEPT_BACKLOG)
                .setHttp2ClearTextEnabled(false)
                // The handler that negotiates these would close a connection with more than 128 pipelined requests.
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false)
                .setMaxInitialLineLength(HttpSettings.Limit.MAX_REQUEST_LINE_BYTES)
                .setMaxHeaderSize(HttpSettings.Limit.MAX_HEADER_BYTES);
    }

    /** Each transport throws a different exception for a port in use; only the system's error text is common. */
    private String cannotListen(Throwable cause) {
        String where = settings.host() + ":" + settings.port();
        if (String.valueOf(cause.getMessage()).contains("in use")) {
            return "Cannot listen on " + where
                    + ": the port is already in use. Stop the process that uses it, or choose another port.";
        }
        return "Cannot listen on " + where + " (" + cause.getMessage()
                + "). Choose a local address and a port that this process is allowed to bind.";
    }

    private void connected(HttpConnection connection) {
        Channel channel = channelOf(connection);
        ClientConnection client = new ClientConnection(
                () -> abort(connection),
                settings.limits(),
                memory,
                channel.remoteAddress() instanceof InetSocketAddress remote
                        ? remote.getAddress().getHostAddress()
                        : "local");
        connections.put(connection, client);
        connection.closeHandler(_ -> {
            connections.remove(connection);
            admitted.remove(connection);
            client.closed();
        });
        settings.connectionHook().accept(channel.pipeline());
        ProtocolVersionGuard.install(channel.pipeline());
        LastResponse.install(channel, client);
        if (!tryAdmit(connection)) {
            DescriptorBudget.PROCESS.reject(channel);
        }
    }

    private boolean tryAdmit(HttpConnection connection) {
        return admitted.contains(connection)
                || (admitted.size() < settings.limits().maxConnections()
                        && DescriptorBudget.PROCESS.tryAdmit(channelOf(connection))
                        && admitted.add(connection));
    }

    /** A connection beyond the limit serves probes, other nodes and operators, but no requests for data. */
    private void checkAdmitted(HttpConnection connection, Exchange exchange) {
        if (tryAdmit(connection)) {
            return;
        }
        if (permissions.apply(exchange) == Permission.AUTHENTICATED) {
            throw ProblemException.of(
                    Problem.OVERLOADED,
                    "This node is at its limit of client connections. Close idle ones, or use another node.");
        }
        DescriptorBudget.PROCESS.retain(channelOf(connection));
    }

    private void checkMachine(HttpConnection connection) {
        Channel channel = channelOf(connection);
        if (settings.access().refusesOtherMachines()
                && !Origin.isThisMachine(channel.remoteAddress(), channel.localAddress())
                && !settings.certificates().hasNodeCertificate(channel.pipeline())) {
            throw ProblemException.of(Problem.FORBIDDEN, Origin.PROTECTED);
        }
    }

    private static Channel channelOf(HttpConnection connection) {
        return ((HttpServerConnection) connection).channelHandlerContext().channel();
    }

    /** Closes immediately; a graceful close would wait for a client that does not read. */
    private static void abort(HttpConnection connection) {
        var _ = ((HttpServerConnection) connection).channelHandlerContext().close();
    }

    private void checkTimeouts() {
        long now = System.nanoTime();
        connections.values().forEach(connection -> connection.abortIfTimedOut(now));
    }

    private void requested(HttpServerRequest request) {
        ClientConnection connection = connections.get(request.connection());
        if (connection == null) {
            request.connection().close();
        } else if (connection.isCongested()) {
            request.pause();
            connection.onDrain(() -> {
                serve(request, connection);
                request.resume();
            });
        } else {
            serve(request, connection);
        }
    }

    private void serve(HttpServerRequest request, ClientConnection connection) {
        connection.awaitServer();
        addDate(request.response());
        RequestTarget target = RequestTarget.of(request.uri());
        Exchange exchange = new Exchange(request, target, connection, meter);
        exchange.runGuarded(() -> {
            origins.check(request, target);
            checkMachine(request.connection());
            checkAdmitted(request.connection(), exchange);
            authFilter.admit(exchange, request, connection, () -> routes.accept(exchange));
        });
    }

    /** The date is that of the response, which may be sent long after the request arrived. */
    private static void addDate(HttpServerResponse response) {
        response.headersEndHandler(
                _ -> response.headers().set(HttpHeaders.DATE, HttpDate.at(System.currentTimeMillis())));
    }

    private static void malformed(HttpServerRequest request) {
        addDate(request.response());
        DecoderResult result = request.decoderResult();
        ProblemException rejection = switch (result.cause()) {
            case TooLongHttpLineException tooLong ->
                ProblemException.of(
                        Problem.KEY_TOO_LARGE,
                        "The request line exceeds the limit of " + HttpSettings.Limit.MAX_REQUEST_LINE_BYTES
                                + " bytes. Send a longer URL in the body of POST /request.");
            case TooLongHttpHeaderException tooLong ->
                new ProblemException(
                        Problem.BAD_REQUEST,
                        431,
                        "The request headers exceed the limit of " + HttpSettings.Limit.MAX_HEADER_BYTES + " bytes.");
            case null, default -> ProblemException.badRequest("Malformed HTTP/1.1 request.");
        };
        byte[] body = Problems.body(rejection, Problems.NOT_APPLIED, json -> {}).toArray();
        HttpServerResponse response = request.response()
                .setStatusCode(rejection.status())
                .putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE)
                .putHeader(HttpHeaders.CONTENT_TYPE, Problems.MEDIA_TYPE)
                .putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length));
        if (request.method().equals(HttpMethod.HEAD)) {
            response.end();
        } else {
            response.end(Buffer.buffer(body));
        }
    }
}
