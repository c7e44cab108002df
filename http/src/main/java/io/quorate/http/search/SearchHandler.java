package io.quorate.http.search;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Reply;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.kv.CollectionExecutor;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.RequestKeys;
import io.quorate.redis.search.IndexCatalog;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** {@code GET /indexes} and {@code POST /search}, in the Redis database that the parameter {@code db} names. */
public final class SearchHandler {
    private static final List<String> PARAMETERS = List.of(RequestKeys.DB);

    /** Fits a vector with the most dimensions. */
    public static final int MAX_BODY_BYTES = 1 << 20;

    /** Larger requests and replies are converted off the event loop. */
    private static final int MAX_INLINE_BYTES = 64 << 10;

    private static final Arguments LIST = new Arguments(List.of(Bytes.utf8("FT._LIST")));
    private static final Bytes INFO = Bytes.utf8("FT.INFO");

    private final CollectionExecutor executor;

    public SearchHandler(HttpSettings settings) {

        this.executor = new CollectionExecutor(settings);
    }

    public void indexes(WorkerCalls calls) {
        Database database = database(calls);
        run(calls, database, LIST, reply -> {
            List<Reply> names = SearchJson.items(reply);
            List<Arguments> infos = names.stream()
                    .map(name -> new Arguments(List.of(INFO, SearchJson.bytes(name))))
                    .toList();
            Consumer<Reply> respond = all -> executor.respond(
                    calls.exchange(),
                    Reply.size(all),
                    MAX_INLINE_BYTES,
                    json -> SearchJson.indexes(json, names, SearchJson.items(all)));
            if (infos.isEmpty()) {
                respond.accept(Reply.array());
            } else {
                run(calls, database, AtomicCommand.transaction(infos, Map.of()), respond);
            }
        });
    }

    public void search(WorkerCalls calls) {
        Exchange exchange = calls.exchange();
        exchange.requireJson();
        Database database = database(calls);
        Consumer<Reply> respond = reply -> executor.respond(
                exchange, Reply.size(reply), MAX_INLINE_BYTES, json -> SearchJson.results(json, reply));
        exchange.readBody(
                MAX_BODY_BYTES,
                body -> executor.convert(
                        exchange,
                        body.length(),
                        MAX_INLINE_BYTES,
                        () -> SearchRequest.toCommand(body),
                        command -> run(calls, database, command, respond)));
    }

    /** The default is database 0, because the sharded one has no indexes. */
    private static Database database(WorkerCalls calls) {
        int number = calls.keys(PARAMETERS).number();
        var _ = calls.partitioning();
        Database database = calls.numbering().database(number);
        if (database.isSharded()) {
            throw ProblemException.badRequest("Database " + number
                    + " spans all partitions, but an index needs a database in one partition. Choose another database"
                    + (number == 0 ? ", or set REDIS_PROFILE=yes." : "."));
        }
        return database;
    }

    /** Passes on the RESP3 form of the reply, which names its parts. */
    private void run(WorkerCalls calls, Database database, AtomicCommand command, Consumer<Reply> next) {
        executor.read(
                calls,
                database,
                command,
                error -> problem(command, error),
                reply -> next.accept(SearchJson.resp3(reply)));
    }

    private static ProblemException problem(AtomicCommand command, String error) {
        if (command instanceof Arguments search
                && search.count() > 1
                && IndexCatalog.missing(search).reply().equals(new Reply.ErrorReply(error))) {
            return ProblemException.of(
                    Problem.KEY_NOT_FOUND,
                    "Index '" + ProblemException.abbreviate(search.at(1).toString())
                            + "' does not exist in this database.");
        }
        String message = error.replaceFirst("^(ERR|NOPERM|OOM|TRYAGAIN) (?=.)", "");
        Problem problem = switch (error.split(" ", 2)[0]) {
            case "NOPERM" -> Problem.FORBIDDEN;
            case "OOM" -> Problem.OVERLOADED;
            case "TRYAGAIN" -> Problem.NOT_READY;
            case "Timeout" -> Problem.DEADLINE;
            default -> message.startsWith("the query failed") ? Problem.INTERNAL : Problem.BAD_REQUEST;
        };
        return ProblemException.of(
                problem,
                Character.toUpperCase(message.charAt(0)) + message.substring(1) + (message.endsWith(".") ? "" : "."));
    }
}
