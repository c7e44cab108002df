package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ValueForm;
import io.quorate.core.access.Denial;
import io.quorate.core.access.Permissions;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.ResponseJson;
import io.quorate.platform.heap.HeapLimits;
import io.quorate.redis.transfer.DocumentCommands;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.core.JsonGenerator;

/** Runs the Redis commands of HTTP requests at a leader, and turns failures into responses. */
public final class CollectionExecutor {

    /** The large values in flight. Each is copied a few times on its way. */
    private static final long MAX_IN_FLIGHT_BYTES = Runtime.getRuntime().maxMemory() / 6;

    /** Converting to or from JSON takes more copies, but of one value at a time. */
    private static final long MAX_JSON_BYTES = Math.max(16 << 20, MAX_IN_FLIGHT_BYTES / 2);

    /** What a page may have beside its largest element. */
    private static final long PAGE_BYTES = 6 << 20;

    /** The largest element in Base64, which is decoded without those copies, and the other elements of its page. */
    static final long MAX_ELEMENTS_BYTES =
            Math.max(MAX_JSON_BYTES, HeapLimits.AFFORDABLE_VALUE_BYTES * 4 / 3 + PAGE_BYTES);

    /** The largest body that any request for keys may have. */
    public static final long MAX_BODY_BYTES = Math.max(MAX_IN_FLIGHT_BYTES, MAX_ELEMENTS_BYTES);

    private final HttpSettings settings;
    private long inFlightBytes;

    public CollectionExecutor(HttpSettings settings) {
        this.settings = settings;
    }

    /** The size of the largest value or element that a request can write. */
    int maxValueBytes() {
        return Math.min(settings.maxValueBytes(), HeapLimits.MAX_ARGUMENT_BYTES);
    }

    /** Buffers a body with such a value. In JSON, a large one may take twice its size. */
    void readBody(Exchange exchange, ValueForm form, Consumer<Bytes> callback) {
        readBody(exchange, form, form == ValueForm.RAW ? MAX_IN_FLIGHT_BYTES : MAX_JSON_BYTES, callback);
    }

    void readBody(Exchange exchange, ValueForm form, long affordable, Consumer<Bytes> callback) {
        int max = maxValueBytes();
        int limit =
                form == ValueForm.RAW ? max : settings.maxJsonBodyBytes() + 2 * (max - settings.maxSmallValueBytes());
        exchange.readBody(
                (int) Math.min(limit, affordable),
                () -> affordable < limit ? tooLargeForHeap(affordable) : Representations.tooLarge(max),
                callback);
    }

    /** Converts to or from JSON, and continues on the event loop. A large value is converted on another thread. */
    <T> void convert(Exchange exchange, long bytes, Supplier<T> conversion, Consumer<T> next) {
        convert(exchange, bytes, settings.maxJsonBodyBytes(), conversion, next);
    }

    /** @param maxInlineBytes the size of the largest value that is converted on the event loop */
    public <T> void convert(
            Exchange exchange, long bytes, long maxInlineBytes, Supplier<T> conversion, Consumer<T> next) {
        if (bytes <= maxInlineBytes) {
            next.accept(conversion.get());
            return;
        }
        reserve(bytes);
        exchange.offload(conversion, () -> inFlightBytes -= bytes, next);
    }

    /** Responds with a JSON object whose values have about this size. */
    void respond(Exchange exchange, long bytes, Consumer<JsonGenerator> members) {
        respond(exchange, bytes, settings.maxJsonBodyBytes(), members);
    }

    public void respond(Exchange exchange, long bytes, long maxInlineBytes, Consumer<JsonGenerator> members) {
        if (bytes > MAX_JSON_BYTES + PAGE_BYTES) {
            throw tooLargeForHeap(MAX_JSON_BYTES);
        }
        convert(exchange, bytes, maxInlineBytes, () -> ResponseJson.object(members), body -> exchange.json(200, body));
    }

    private static ProblemException tooLargeForHeap(long limit) {
        return ProblemException.of(
                Problem.VALUE_TOO_LARGE,
                "The value exceeds the limit of " + limit
                        + " bytes that this worker's heap allows. Raise it with QUORATE_JAVA_OPTS=-Xmx.");
    }

    /**
     * @param valueBytes the size of the values in the request or its reply, as far as it is known
     * @param respond receives the replies, unless the first one is an error
     */
    void run(
            KeyRequest request,
            boolean writes,
            long valueBytes,
            List<AtomicCommand> commands,
            Consumer<List<Reply>> respond) {
        Bytes key = request.key();
        Permissions permissions = request.exchange().permissions();
        if (!(writes ? permissions.canWrite(key) : permissions.canRead(key))) {
            Numbering numbering = request.calls().service().numbering();
            Denial denial = settings.access()
                    .deny(request.exchange().caller(), (writes ? "write " : "read ") + numbering.describe(key));
            throw ProblemException.of(denial.withHint(key, permissions, numbering));
        }
        RedisBatch batch = batch(request.calls().partitioning(), key, Database.SHARDED, writes, commands);
        send(request.calls(), batch, valueBytes, error -> problem(key, writes, error), respond);
    }

    /** Runs a read in a database of one partition. The leader decides which keys the user may see. */
    public void read(
            WorkerCalls calls,
            Database database,
            AtomicCommand command,
            Function<String, ProblemException> problem,
            Consumer<Reply> respond) {
        RedisBatch batch = batch(calls.partitioning(), database.prefix(), database, false, List.of(command));
        send(calls, batch, 0, problem, replies -> respond.accept(replies.getFirst()));
    }

    private RedisBatch batch(
            Partitioning partitioning, Bytes key, Database database, boolean writes, List<AtomicCommand> commands) {
        return new RedisBatch(
                partitioning.of(key), partitioning.partitions(), database, settings.maxValueBytes(), writes, commands);
    }

    private void send(
            WorkerCalls calls,
            RedisBatch request,
            long valueBytes,
            Function<String, ProblemException> problems,
            Consumer<List<Reply>> respond) {
        Exchange exchange = calls.exchange();
        long reserved = valueBytes > Limits.MAX_VALUE_BYTES ? reserve(valueBytes) : 0;
        calls.service()
                .as(exchange.caller())
                .run(request, settings.requestTimeoutMillis(), exchange.guarded(outcome -> {
                    inFlightBytes -= reserved;
                    switch (outcome) {
                        case RedisOutcome.Done done
                        when done.replies().getFirst() instanceof Reply.ErrorReply(String text) ->
                            reject(exchange, problems.apply(text));
                        case RedisOutcome.Done done -> respond.accept(done.replies());
                        case RedisOutcome.NotServed(Problem problem, String detail) ->
                            reject(exchange, ProblemException.of(problem, detail));
                        case RedisOutcome.Unknown _,
                                RedisOutcome.ScriptMissing _,
                                RedisOutcome.Blocked _,
                                RedisOutcome.Woken _ -> timedOut(exchange, request.writes());
                    }
                }));
    }

    private static void timedOut(Exchange exchange, boolean writes) {
        String detail = "The leader did not respond in time.";
        if (writes) {
            WriteResponses.reject(exchange, new Outcome.Unknown(detail, false));
        } else {
            exchange.reject(ProblemException.of(Problem.DEADLINE, detail));
        }
    }

    private static void reject(Exchange exchange, ProblemException refusal) {
        (refusal.problem() == Problem.DISK_FULL ? exchange.with(KvHeaders.OUTCOME, Problems.NOT_APPLIED) : exchange)
                .reject(refusal);
    }

    private long reserve(long bytes) {
        if (bytes > MAX_IN_FLIGHT_BYTES) {
            throw tooLargeForHeap(MAX_IN_FLIGHT_BYTES);
        }
        if (inFlightBytes + bytes > MAX_IN_FLIGHT_BYTES) {
            throw ProblemException.of(Problem.OVERLOADED, "Too many large values are in flight. Retry the request.");
        }
        inFlightBytes += bytes;
        return bytes;
    }

    private static ProblemException problem(Bytes key, boolean writes, String error) {
        String[] codeAndMessage = error.split(" ", 2);
        String detail = Character.toUpperCase(codeAndMessage[1].charAt(0)) + codeAndMessage[1].substring(1) + ".";
        return switch (codeAndMessage[0]) {
            case "NOPERM" -> ProblemException.of(Problem.FORBIDDEN, "The user's roles do not permit this request.");
            case "READONLY" -> ProblemException.of(Problem.FORBIDDEN, detail);
            case "OOM" -> ProblemException.of(Problem.OVERLOADED, detail);
            case "MISCONF" -> ProblemException.of(Problem.DISK_FULL, detail);
            case DocumentCommands.BAD_REQUEST -> ProblemException.badRequest(detail);
            case "WRONGTYPE" ->
                ProblemException.badRequest("Key '" + Key.text(key)
                        + "' holds a string or a JSON document, not a collection. Read it with GET /kv/{key}.");
            default -> {
                Problem ofWrite = error.contains(" at most ")
                                || error.contains("the value is longer than ")
                                || error.contains(Budget.READS_TOO_MUCH)
                        ? Problem.VALUE_TOO_LARGE
                        : Problem.BAD_REQUEST;
                yield ProblemException.of(
                        writes && !error.contains(" is missing") ? ofWrite : Problem.INTERNAL, detail);
            }
        };
    }
}
