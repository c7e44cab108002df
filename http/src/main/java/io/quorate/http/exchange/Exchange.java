package io.quorate.http.exchange;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.ssl.SslHandler;
import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Permissions;
import io.quorate.core.port.AccessService;
import io.quorate.core.port.WorkerService;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.Query;
import io.quorate.http.message.RequestTarget;
import io.quorate.http.message.ResponseJson;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.impl.HttpServerConnection;
import io.vertx.core.internal.buffer.BufferInternal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.json.JsonMapper;

/** One HTTP request and its response. Confined to the event loop. */
public final class Exchange {
    /** Netty copies whatever is written on the event loop, so a larger body is written in slices. */
    private static final int MAX_WHOLE_BODY_BYTES = 8 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);

    private static final String CHALLENGE = "Basic realm=\"quorate\", charset=\"UTF-8\"";
    private static final String CONSOLE_CHALLENGE = "Bearer realm=\"quorate\"";
    private static final CharSequence RETRY_AFTER = HttpHeaders.createOptimized("Retry-After");
    private static final CharSequence ONE_SECOND = HttpHeaders.createOptimized("1");
    private static final CharSequence NOSNIFF_NAME = HttpHeaders.createOptimized("X-Content-Type-Options");
    private static final CharSequence NOSNIFF = HttpHeaders.createOptimized("nosniff");
    private static final CharSequence NO_STORE = HttpHeaders.createOptimized("no-store");
    private static final CharSequence BUFFERING = HttpHeaders.createOptimized("X-Accel-Buffering");

    private static final List<String> CREDENTIALS = List.of("Authorization", "Cookie");

    private final HttpServerRequest request;
    private final HttpServerResponse response;

    private final ClientConnection connection;

    private final RequestMeter meter;
    private final long startedNanos = System.nanoTime();
    private String method;
    private RequestTarget target;

    /** The body, if it has arrived together with the target. */
    private @Nullable Bytes receivedBody;

    private String route = "other";
    private Caller caller = Caller.ANONYMOUS;
    private Optional<Sender> forwardedFor = Optional.empty();
    private String auditDetail = "";
    private IntConsumer statusListener = _ -> {};
    private Runnable bodyArrived = () -> {};
    private @Nullable AccessService access;

    Exchange(HttpServerRequest request, RequestTarget target, ClientConnection connection, RequestMeter meter) {

        this.request = request;
        this.response = request.response();
        this.method = request.method().name();
        this.target = target;
        this.connection = connection;

        this.meter = meter;
        if (method().equals("GET") || method().equals("HEAD")) {
            // Some caches store responses without Cache-Control for minutes, and revisions repeat across clusters.
            response.putHeader(HttpHeaders.CACHE_CONTROL, NO_STORE);
        }
    }

    public String method() {
        return method;
    }

    /** Continues as the request that the body has described. */
    void become(String otherMethod, RequestTarget otherTarget, Bytes body) {
        method = otherMethod;
        target = otherTarget;
        receivedBody = body;
    }

    void sentBy(Caller sender, AccessService service) {
        caller = sender;
        access = service;
    }

    void forwardedFor(Sender sender) {
        forwardedFor = Optional.of(sender);
    }

    /** Returns the headers that identify the caller when this request is forwarded to another node. */
    public Map<String, String> forwardingHeaders() {
        Map<String, String> forwarded = headers(CREDENTIALS);
        forwarded.put(Sender.HEADER, new Sender(caller, isEncrypted()).text());
        return forwarded;
    }

    public Caller caller() {
        return caller;
    }

    /** Returns the caller's current permissions. */
    public Permissions permissions() {
        return access == null ? Permissions.NONE : access.of(caller);
    }

    public void auditForbidden() {
        Objects.requireNonNull(access).audit("refused", caller, description(), Problem.FORBIDDEN.type());
    }

    /** Whether the original client connected over TLS. */
    public boolean isEncrypted() {
        return forwardedFor.map(Sender::encrypted).orElseGet(() -> pipeline().get(SslHandler.class) != null);
    }

    /** Returns a node's address for this client. A node registers {@code http}, but rejects plaintext once security is required. */
    public String forClient(String address) {
        boolean tlsOnly = isEncrypted()
                && !Objects.requireNonNull(access).of(Caller.ANONYMOUS).allowsAnything();
        return tlsOnly ? address.replaceFirst("^http:", "https:") : address;
    }

    /** The path as sent, neither decoded nor normalised. */
    public String path() {
        return target.path();
    }

    /** Returns the path and the query as they were sent. */
    public String target() {
        return target.query().isEmpty() ? path() : path() + "?" + target.query();
    }

    public Query query(List<String> supported) {
        return anyQuery().limitedTo(supported);
    }

    /** Parses a query that another node validates. */
    public Query anyQuery() {
        return Query.parse(target.query());
    }

    @Nullable public String header(CharSequence name) {
        return request.getHeader(name);
    }

    public void requireJson() {
        if (!MediaTypes.isJson(header(HttpHeaders.CONTENT_TYPE))) {
            throw ProblemException.badRequest("This request requires the header Content-Type: application/json.");
        }
    }

    /** Returns those of the named headers that are present, for forwarding. */
    public Map<String, String> headers(List<String> names) {
        Map<String, String> present = new TreeMap<>();
        for (String name : names) {
            String value = header(name);
            if (value != null) {
                present.put(name, value);
            }
        }
        return present;
    }

    /** Returns all lines of a list-valued header, joined by commas. */
    public Optional<String> list(CharSequence name) {
        List<String> lines = request.headers().getAll(name);
        return lines.isEmpty() ? Optional.empty() : Optional.of(String.join(",", lines));
    }

    /** Whether the header {@code Prefer} has this preference (RFC 7240). */
    public boolean prefers(String preference) {
        return list("Prefer").stream()
                .flatMap(all -> Stream.of(all.split(",", -1)))
                .anyMatch(each -> each.strip().equalsIgnoreCase(preference));
    }

    public ChannelPipeline pipeline() {
        return ((HttpServerConnection) request.connection())
                .channelHandlerContext()
                .pipeline();
    }

    ClientConnection connection() {
        return connection;
    }

    /** Sets the route label for metrics. */
    void route(String endpoint) {
        route = endpoint;
    }

    /** Returns the Content-Length, or 0 if there is none. */
    long declaredBodyBytes() {
        String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
        return length != null && length.matches("\\d{1,18}") ? Long.parseLong(length) : 0;
    }

    /** Buffers the whole body and passes it to the callback, or rejects the request if the body exceeds the limit. */
    public void readBody(int limitBytes, Supplier<ProblemException> tooLarge, Consumer<Bytes> callback) {
        if (receivedBody != null) {
            if (receivedBody.length() > limitBytes) {
                throw tooLarge.get();
            }
            callback.accept(receivedBody);
            return;
        }
        new BodyReader(this, limitBytes, tooLarge, body -> {
                    bodyArrived.run();
                    callback.accept(body);
                })
                .start();
    }

    public void readBody(int limitBytes, Consumer<Bytes> callback) {
        readBody(
                limitBytes,
                () -> ProblemException.of(
                        Problem.VALUE_TOO_LARGE, "The request body exceeds the limit of " + limitBytes + " bytes."),
                callback);
    }

    void receive(Consumer<Buffer> chunks, Runnable onEnd, Runnable onFailure) {
        connection.awaitBody();
        request.exceptionHandler(broken -> onFailure.run());
        request.handler(chunks::accept);
        request.endHandler(end -> runGuarded(() -> {
            connection.awaitServer();
            onEnd.run();
        }));
        String expected = request.getHeader(HttpHeaders.EXPECT);
        if (expected != null && expected.equalsIgnoreCase("100-continue")) {
            response.writeContinue();
        }
    }

    /** Wraps a callback so that an exception becomes an error response, and nothing is retried for a client that has left. */
    public <T> Consumer<T> guarded(Consumer<T> consumer) {
        return new WorkerService.Withdrawable<>() {
            @Override
            public void accept(T value) {
                runGuarded(() -> consumer.accept(value));
            }

            @Override
            public boolean withdraws(int command) {
                return response.closed() || connection.mayHaveLeft;
            }
        };
    }

    void runGuarded(Runnable step) {
        try {
            step.run();
        } catch (ProblemException rejection) {
            reject(rejection);
        } catch (RuntimeException failure) {
            failed(failure);
        }
    }

    /** Responds with an internal error, or closes the connection if the response has already started. */
    public void failed(RuntimeException failure) {
        LOG.error("{} {} failed", method(), route, failure);
        if (response.headWritten()) {
            request.connection().close();
            return;
        }
        reject(
                ProblemException.of(Problem.INTERNAL, "An internal error occurred. See this node's log for details."),
                Problems.UNKNOWN,
                json -> {});
    }

    public Exchange with(CharSequence name, CharSequence value) {
        response.putHeader(name, value);
        return this;
    }

    public void json(int status, Consumer<JsonGenerator> members) {
        json(status, ResponseJson.object(members));
    }

    public void json(int status, Bytes body) {
        end(status, MediaTypes.JSON, body);
    }

    /** Responds with status 200 and a record as JSON. */
    public void respond(Object body) {
        json(200, Bytes.utf8(JsonMapper.shared().writeValueAsString(body)));
    }

    /** Responds without a body. */
    public void empty(int status) {
        if (reportStatus(status)) {
            response.setStatusCode(status);
            finish(response.end(), 0);
        }
    }

    public void reject(ProblemException rejection) {
        reject(rejection, Problems.NOT_APPLIED, json -> {});
    }

    public void reject(ProblemException rejection, String outcome, Consumer<JsonGenerator> more) {
        if (!reportStatus(rejection.status())) {
            return;
        }
        if (rejection.status() == Problem.OVERLOADED.httpStatus()) {
            response.putHeader(RETRY_AFTER, ONE_SECOND);
        }
        if (rejection.status() == Problem.UNAUTHENTICATED.httpStatus()) {
            // A Basic challenge would make the browser show its own login dialog over the web console.
            boolean mayBeConsole = path().startsWith("/ui/") || path().equals(LongUrls.PATH);
            response.putHeader("WWW-Authenticate", mayBeConsole ? CONSOLE_CHALLENGE : CHALLENGE);
        }
        end(rejection.status(), Problems.MEDIA_TYPE, Problems.body(rejection, outcome, more));
    }

    public void end(int status, CharSequence contentType, Bytes body) {
        if (!reportStatus(status)) {
            return;
        }
        response.setStatusCode(status)
                .putHeader(HttpHeaders.CONTENT_TYPE, contentType)
                .putHeader(NOSNIFF_NAME, NOSNIFF);
        if (method().equals("HEAD")) {
            response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length()));
            finish(response.end(), 0);
        } else if (body.length() > MAX_WHOLE_BODY_BYTES) {
            response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length()));
            Promise<Void> written = Promise.promise();
            writeSlices(body, written);
            finish(written.future(), body.length());
        } else {
            finish(response.end(wrap(body)), body.length());
        }
    }

    private static Buffer wrap(Bytes bytes) {
        return BufferInternal.buffer(Unpooled.wrappedBuffer(bytes.asBuffer()));
    }

    private void writeSlices(Bytes rest, Promise<Void> written) {
        int size = ClientConnection.PROGRESS_BYTES;
        if (rest.length() <= size) {
            response.end(wrap(rest)).onComplete(written);
            return;
        }
        response.write(wrap(rest.view(0, size))).onFailure(written::fail).onSuccess(_ -> {
            connection.progressed();
            // Unlike a task, a timer lets the event loop poll its sockets first.
            context().owner().setTimer(1, _ -> writeSlices(rest.view(size, rest.length()), written));
        });
    }

    private static Context context() {
        return Objects.requireNonNull(Vertx.currentContext());
    }

    /**
     * Runs a step that is too slow for the event loop on another thread, and continues on the loop.
     *
     * @param always runs after the step, even if that has failed or the client has left
     */
    public <T> void offload(Supplier<T> step, Runnable always, Consumer<T> next) {
        context()
                .executeBlocking(step::get)
                .andThen(_ -> always.run())
                .onComplete(this.<AsyncResult<T>>guarded(result -> {
                    if (result.failed()) {
                        throw result.cause() instanceof ProblemException problem
                                ? problem
                                : new IllegalStateException(result.cause());
                    }
                    next.accept(result.result());
                })::accept);
    }

    /** Starts a streaming response, which nginx is told not to buffer. The headers are sent with the first chunk. */
    public ResponseStream stream(String contentType) {
        response.setStatusCode(HttpResponseStatus.OK.code())
                .setChunked(true)
                .putHeader(HttpHeaders.CONTENT_TYPE, contentType)
                .putHeader(NOSNIFF_NAME, NOSNIFF)
                .putHeader(BUFFERING, "no");
        meter.record(route, meteredMethod(), response.getStatusCode(), System.nanoTime() - startedNanos);
        return new ResponseStream(request, connection);
    }

    /** Whether the client is still waiting for a response. */
    public boolean isOpen() {
        return !response.ended() && !response.closed();
    }

    /** Describes the requested change for the audit log. The description must not contain secrets. */
    public void auditDetail(Object change) {
        auditDetail = " " + change;
    }

    /** Describes the request for the audit log. */
    String description() {
        return method() + " " + path() + auditDetail;
    }

    /** Registers a check that runs after the body has arrived and before it is used. */
    void onBody(Runnable check) {
        bodyArrived = check;
    }

    /** Reports the response status once, even if the client has disconnected. */
    void onResponse(IntConsumer listener) {
        statusListener = listener;
    }

    /** Reports the status to the listener, and returns whether the response can still be sent. */
    private boolean reportStatus(int status) {
        statusListener.accept(status);
        statusListener = _ -> {};
        return isOpen();
    }

    private void finish(Future<Void> written, int bodyBytes) {
        meter.record(route, meteredMethod(), response.getStatusCode(), System.nanoTime() - startedNanos);
        connection.awaitDrain(written, bodyBytes);
    }

    private String meteredMethod() {
        return switch (method()) {
            case "GET", "HEAD", "PUT", "POST", "DELETE" -> method();
            default -> "other";
        };
    }
}
