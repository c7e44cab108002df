package io.quorate.server.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.core.port.WorkerService;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.HttpSettings;
import io.quorate.server.http.exchange.ProblemException;
import io.quorate.server.http.exchange.Problems;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs the requests to {@code /collections/{key}} at the key's leader, and turns failures into responses. */
final class CollectionExecutor {

    private final WorkerService service;
    private final HttpSettings settings;

    CollectionExecutor(WorkerService service, HttpSettings settings) {
        this.service = service;
        this.settings = settings;
    }

    Partitioning partitioning() {
        if (service.map().partitions() == 0) {
            throw ProblemException.withoutMap();
        }
        return service.map().partitioning();
    }

    /** @param respond receives the replies, unless the first one is an error */
    void run(
            Exchange exchange,
            Bytes key,
            boolean writes,
            List<AtomicCommand> atomicCommands,
            Consumer<List<Reply>> respond) {
        if (!(writes
                ? exchange.permissions().canWrite(key)
                : exchange.permissions().canRead(key))) {
            throw ProblemException.of(settings.access().deny(exchange.caller(), (writes ? "write " : "read ") + key));
        }
        int partition = partitioning().of(key);
        var request = new RedisBatch(
                partition,
                service.map().partitions(),
                0,
                settings.maxValueBytes(),
                writes,
                atomicCommands,
                List.of(),
                Optional.empty(),
                Optional.empty());
        service.as(exchange.caller()).run(request, settings.requestTimeoutMillis(), exchange.guarded(outcome -> {
            switch (outcome) {
                case RedisOutcome.Done done
                when done.replies().getFirst() instanceof Reply.ErrorReply(String text) ->
                    throw problem(key, writes, text);
                case RedisOutcome.Done done -> respond.accept(done.replies());
                case RedisOutcome.NotServed(Problem problem, String detail) ->
                    throw ProblemException.of(problem, detail);
                case RedisOutcome.Unknown _,
                        RedisOutcome.ScriptMissing _,
                        RedisOutcome.Blocked _,
                        RedisOutcome.Woken _ ->
                    exchange.reject(
                            ProblemException.of(Problem.DEADLINE, "The leader did not respond in time."),
                            writes ? Problems.UNKNOWN : Problems.NOT_APPLIED,
                            _ -> {});
            }
        }));
    }

    private static ProblemException problem(Bytes key, boolean writes, String error) {
        String[] codeAndMessage = error.split(" ", 2);
        String detail = Character.toUpperCase(codeAndMessage[1].charAt(0)) + codeAndMessage[1].substring(1) + ".";
        return switch (codeAndMessage[0]) {
            case "NOPERM" -> ProblemException.of(Problem.FORBIDDEN, "The user's roles do not permit this request.");
            case "MISCONF" -> ProblemException.of(Problem.DISK_FULL, detail);
            case "WRONGTYPE" ->
                ProblemException.badRequest(
                        "Key '" + key + "' holds a string, not a collection. Read it with GET /kv/{key}.");
            default -> {
                Problem ofWrite = error.contains(" at most ") || error.contains(Budget.READS_TOO_MUCH)
                        ? Problem.VALUE_TOO_LARGE
                        : Problem.BAD_REQUEST;
                yield ProblemException.of(
                        writes && !error.contains(" is missing") ? ofWrite : Problem.INTERNAL, detail);
            }
        };
    }
}
