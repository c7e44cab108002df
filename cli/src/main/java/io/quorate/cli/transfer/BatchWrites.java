package io.quorate.cli.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Lifetime;
import io.quorate.api.Partitioning;
import io.quorate.api.Record;
import io.quorate.cli.ExitCode;
import io.quorate.cli.client.Http;
import io.quorate.cli.client.RequestFailedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes records of different keys by several requests at once, and sends again what failed for a reason that passes: to
 * put the same value twice does no harm. Records of one partition go together, and so make one entry of its log.
 */
final class BatchWrites {
    private static final JsonMapper MAPPER = new JsonMapper();
    private static final int CONDITION_FAILED = 412;
    private static final int REQUESTS_AT_ONCE = 16;
    private static final int RECORDS_AT_ONCE = 7_000;

    /** Fewer records than this are not worth a request for each partition. */
    private static final int MIN_RECORDS_APART = 16;

    private static final int ANY_PARTITION = -1;

    private final Importer.Door door;
    private final Patience patience;
    private final LongSupplier clockMillis;
    private final boolean onlyAbsent;
    private final int partitions;

    /**
     * @param onlyAbsent whether only keys that do not exist are to be written
     */
    BatchWrites(Importer.Door door, Patience patience, LongSupplier clockMillis, boolean onlyAbsent, int partitions) {
        this.partitions = partitions;
        this.door = door;
        this.patience = patience;
        this.clockMillis = clockMillis;
        this.onlyAbsent = onlyAbsent;
    }

    /** How many records {@link #write} should be given. */
    int mostRecords() {
        return partitions == 0 ? BatchSource.MAX_RECORDS : RECORDS_AT_ONCE;
    }

    /** What became of each, in their order. */
    List<RecordOutcome> write(List<KeyedRecord> records) {
        List<RecordOutcome> outcomes = new ArrayList<>(once(records));
        String before = "";
        for (int attempt = 1; attempt < patience.attempts(); attempt++) {
            List<Integer> open = IntStream.range(0, outcomes.size())
                    .filter(i -> mayPass(outcomes.get(i)))
                    .boxed()
                    .toList();
            if (open.isEmpty()
                    || !(outcomes.get(open.getFirst()) instanceof RecordOutcome.Failed(int _, boolean _, String reason))
                    || !patience.pause(attempt, reason, before)) {
                break;
            }
            before = reason;
            List<RecordOutcome> again = once(open.stream().map(records::get).toList());
            for (int i = 0; i < open.size(); i++) {
                int which = open.get(i);
                outcomes.set(which, after(outcomes.get(which), again.get(i)));
            }
        }
        return outcomes;
    }

    private static boolean mayPass(RecordOutcome outcome) {
        return outcome instanceof RecordOutcome.Failed undone && Patience.passes(undone.exitCode());
    }

    /** What was sent once without an answer may have been written, whatever is said the next time. */
    private static RecordOutcome after(RecordOutcome before, RecordOutcome now) {
        if (!(before instanceof RecordOutcome.Failed(int _, boolean unknown, String _) && unknown)) {
            return now;
        }
        return switch (now) {
            case RecordOutcome.Failed(int _, boolean _, String detail) ->
                new RecordOutcome.Failed(ExitCode.UNKNOWN, true, detail);
            case RecordOutcome.Existing _, RecordOutcome.WrittenOrExisting _ -> new RecordOutcome.WrittenOrExisting();
            case RecordOutcome.Written _, RecordOutcome.Rejected _ -> now;
        };
    }

    private List<RecordOutcome> once(List<KeyedRecord> records) {
        record Request(int partition, List<KeyedRecord> records) {}
        boolean apart = partitions > 0 && records.size() / partitions >= MIN_RECORDS_APART;
        Partitioning partitioning = new Partitioning(Math.max(1, partitions));
        List<Request> requests = new ArrayList<>();
        records.stream()
                .collect(Collectors.groupingBy(each -> apart ? partitioning.of(each.key()) : ANY_PARTITION))
                .forEach((partition, all) -> all.stream()
                        .gather(Gatherers.windowFixed(BatchSource.MAX_RECORDS))
                        .forEach(some -> requests.add(new Request(partition, some))));
        Iterator<RecordOutcome> told = requests.stream()
                .gather(Gatherers.mapConcurrent(REQUESTS_AT_ONCE, each -> send(each.partition(), each.records())))
                .flatMap(List::stream)
                .toList()
                .iterator();
        Map<Bytes, RecordOutcome> outcomes = new HashMap<>();
        requests.forEach(request -> request.records().forEach(each -> outcomes.put(each.key(), told.next())));
        return records.stream()
                .map(each -> Objects.requireNonNull(outcomes.get(each.key())))
                .toList();
    }

    /** A batch that is refused as a whole for what one of its items is, is sent again in halves. */
    private List<RecordOutcome> send(int partition, List<KeyedRecord> records) {

        try {
            JsonNode items = door.batch(partition, body(records)).path("items");
            return items.size() == records.size()
                    ? items.valueStream().map(BatchWrites::outcome).toList()
                    : all(
                            records,
                            new RecordOutcome.Failed(
                                    ExitCode.UNKNOWN, true, "The answer to a batch is not understood."));
        } catch (RequestFailedException refused) {
            if (refused.exitCode() != ExitCode.USAGE || records.size() == 1) {
                return all(records, outcome(refused));
            }
            int half = records.size() / 2;
            List<RecordOutcome> outcomes = new ArrayList<>(send(partition, records.subList(0, half)));
            outcomes.addAll(send(partition, records.subList(half, records.size())));
            return outcomes;
        }
    }

    private static List<RecordOutcome> all(List<KeyedRecord> records, RecordOutcome outcome) {
        return Collections.nCopies(records.size(), outcome);
    }

    private static RecordOutcome outcome(JsonNode item) {
        int status = item.path("status").asInt(0);
        if (status >= 200 && status < 300) {
            return new RecordOutcome.Written();
        }
        return status == CONDITION_FAILED
                ? new RecordOutcome.Existing()
                : outcome(RequestFailedException.fromResponse(new Http.Reply.Response(status, item.toString())));
    }

    private static RecordOutcome outcome(RequestFailedException refused) {
        String detail = String.valueOf(refused.getMessage());
        return refused.exitCode() == ExitCode.USAGE
                ? new RecordOutcome.Rejected(refused.exitCode(), detail)
                : new RecordOutcome.Failed(refused.exitCode(), refused.isUnknown(), detail);
    }

    private String body(List<KeyedRecord> records) {
        ObjectNode body = MAPPER.createObjectNode();
        ArrayNode items = body.putArray("items");
        long nowMillis = clockMillis.getAsLong();
        for (KeyedRecord each : records) {
            ObjectNode item = items.addObject().put("op", "put");
            RecordLine.put(item, "key", each.key());
            RecordLine.putValue(item, each.record().value());
            long expiresMillis = each.record().expiresMillis();
            if (expiresMillis != Record.NEVER) {
                item.put("ttl", Math.clamp(expiresMillis - nowMillis, 1, Lifetime.MAX_MILLIS) + "ms");
            }
            if (onlyAbsent) {
                item.put("ifNoneMatch", "*");
            }
        }
        return MAPPER.writeValueAsString(body);
    }
}
