package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Condition;
import io.quorate.api.Outcome;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.ValueForm;
import io.quorate.core.redis.Reply;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.ResponseJson;
import io.quorate.redis.transfer.DocumentCommands;
import io.quorate.redis.transfer.TransferCommands;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Optional;

/** {@code PATCH /kv/{key}} with a JSON merge patch (RFC 7396), which the leader applies to a document. */
record DocumentPatches(CollectionExecutor executor) {

    void handle(KeyRequest request) {
        Exchange exchange = request.exchange();
        Bytes key = request.key();
        WriteParameters parameters = WriteParameters.of(exchange, request.query(), false);
        if (!(parameters.idempotency() instanceof Idempotency.None)) {
            throw ProblemException.badRequest("A merge patch takes no idempotency key or session. Use a condition.");
        }
        boolean mustExist = parameters.condition() instanceof Condition.Exists;
        Optional<Revision> expected = mustExist ? Optional.empty() : CollectionWrites.expected(parameters.condition());
        // This rejects the headers that no write supports.
        ValueForm form = Representations.bodyFormat(exchange, true).form();
        executor.readBody(
                exchange,
                form,
                body -> executor.run(
                        request,
                        true,
                        body.length(),
                        DocumentCommands.patch(key, mustExist, expected, JsonValue.withoutByteOrderMark(body)),
                        replies -> respond(exchange, key, replies)));
    }

    /** The second reply has the new revision, unless the patch has run as a long request. */
    private static void respond(Exchange exchange, Bytes key, List<Reply> replies) {
        Optional<Revision> current = TransferCommands.record(replies.getLast()).map(Record::revision);
        if (replies.getFirst().equals(TransferCommands.CONDITION_FAILED)) {
            WriteResponses.reject(exchange, new Outcome.ConditionFailed(current.orElse(Revision.NONE)));
            return;
        }
        Optional<String> revision = current.map(Revision::toString);
        revision.ifPresent(known -> exchange.with(KvHeaders.REVISION, known).with(HttpHeaders.ETAG, '"' + known + '"'));
        exchange.with(KvHeaders.OUTCOME, Problems.APPLIED)
                .json(replies.getFirst().equals(Reply.ONE) ? 200 : 201, json -> {
                    ResponseJson.key(json, key);
                    revision.ifPresent(known -> json.writeStringProperty("revision", known));
                });
    }
}
