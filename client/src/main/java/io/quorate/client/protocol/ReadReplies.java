package io.quorate.client.protocol;

import static io.quorate.client.json.RequiredMembers.require;
import static io.quorate.client.json.RequiredMembers.required;

import io.quorate.api.Bytes;
import io.quorate.api.Consistency;
import io.quorate.api.Element;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome.Served;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.api.json.ElementJson;
import io.quorate.client.CountResult;
import io.quorate.client.ElementsResult;
import io.quorate.client.ListedKey;
import io.quorate.client.PageResult;
import io.quorate.client.ReadResult;
import io.quorate.client.RecordsResult;
import io.quorate.client.http.Header;
import io.quorate.client.http.WireReply;
import io.quorate.client.json.Json;
import io.quorate.client.json.RequiredMembers;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the responses to reads, listings and counts. The methods return empty for an error or a malformed response.
 */
public final class ReadReplies {
    private static final int OK = 200;
    private static final Pattern MILLIS = Pattern.compile("(\\d{1,18})ms");

    /** A batch response does not identify the serving replica. Its reads are always linearizable. */
    private static final Served BY_BATCH = new Served("", "", Consistency.LINEARIZABLE, Revision.NONE);

    private ReadReplies() {}

    public static Optional<ReadResult> single(WireReply.Response response) {
        if (response.status() == OK) {
            return response.revision().map(revision -> found(response, revision));
        }
        return isMissing(ProblemBody.of(response))
                ? Optional.of(new ReadResult.Missing(served(response)))
                : Optional.empty();
    }

    private static ReadResult found(WireReply.Response response, Revision revision) {
        Value value = response.header(Header.STORED_TYPE)
                .map(type -> Value.raw(response.body(), type))
                .orElseGet(() -> new Value(response.body(), "", ValueForm.JSON));
        Optional<Duration> timeToLive = millis(response, Header.TTL).stream()
                .mapToObj(Duration::ofMillis)
                .findFirst();
        return new ReadResult.Found(value, revision, timeToLive, served(response));
    }

    private static Served served(WireReply.Response response) {
        return new Served(
                response.header(Header.SERVED_BY).orElse(""),
                response.header(Header.ROLE).orElse(""),
                response.header(Header.CONSISTENCY)
                        .flatMap(ReadReplies::consistency)
                        .orElse(Consistency.LINEARIZABLE),
                response.header(Header.APPLIED).flatMap(Revision::parse).orElse(Revision.NONE),
                millis(response, Header.STALENESS));
    }

    private static Optional<Consistency> consistency(String name) {
        return Arrays.stream(Consistency.values())
                .filter(each -> each.name().toLowerCase(Locale.ROOT).equals(name))
                .findFirst();
    }

    private static OptionalLong millis(WireReply.Response response, String header) {
        Matcher millis = MILLIS.matcher(response.header(header).orElse(""));
        return millis.matches() ? OptionalLong.of(Long.parseLong(millis.group(1))) : OptionalLong.empty();
    }

    /**
     * Parses the result of a read in a batch.
     *
     * @param nowMillis the local time, in milliseconds since 1970
     */
    public static Optional<ReadResult> item(Json item, long nowMillis) {
        Optional<ProblemBody> problem = ProblemBody.of(item);
        if (problem.isPresent()) {
            return isMissing(problem.get()) ? Optional.of(new ReadResult.Missing(BY_BATCH)) : Optional.empty();
        }
        return found(item, nowMillis).map(found -> found);
    }

    /** Parses an item that has a value. */
    static Optional<ReadResult.Found> found(Json item, long nowMillis) {
        return RequiredMembers.parse(
                item,
                members -> new ReadResult.Found(
                        required(members.value()), members.revision(), timeToLive(item, nowMillis), BY_BATCH));
    }

    private static Optional<Duration> timeToLive(Json item, long nowMillis) {
        OptionalLong expiresMillis = item.number("expiresMillis");
        return expiresMillis.isPresent()
                ? Optional.of(Duration.ofMillis(Math.max(1, expiresMillis.getAsLong() - nowMillis)))
                : Optional.empty();
    }

    /**
     * Parses a page of a listing.
     *
     * @param start the cursor of the request; an empty page that repeats it is rejected, because it would cause an
     *     endless loop
     */
    public static Optional<PageResult> page(Scope scope, WireReply.Response response, Optional<String> start) {
        return parse(response, members -> {
            Json body = members.json();
            require(body.member("items").orElse(Json.NULL).value() instanceof List);
            List<ListedKey> items = body.elements("items").stream()
                    .map(item -> listedKey(scope, item))
                    .toList();
            Optional<String> cursor = cursor(members);
            require(!items.isEmpty() || cursor.isEmpty() || !cursor.equals(start));
            return new PageResult.Page(items, cursor);
        });
    }

    public static Optional<Integer> shardedDatabase(WireReply.Response response) {
        return parse(response, members -> (int) members.number("shardedDatabase"));
    }

    public static Optional<Map<Integer, Bytes>> indexDefinitions(WireReply.Response response) {
        return parse(response, members -> {
            require(members.json().member("databases").isPresent());
            Map<Integer, Bytes> catalogs = new TreeMap<>();
            for (Json each : members.json().elements("databases")) {
                RequiredMembers database = new RequiredMembers(each);
                catalogs.put((int) database.number("db"), required(database.bytes("catalog")));
            }
            return catalogs;
        });
    }

    private static Optional<String> cursor(RequiredMembers page) {
        return page.json().member("cursor").map(any -> page.text("cursor"));
    }

    private static ListedKey listedKey(Scope scope, Json item) {
        RequiredMembers members = new RequiredMembers(item);
        return new ListedKey(scope.key(members), members.value(), members.revision(), item.number("expiresMillis"));
    }

    /** Parses a page of a collection. */
    public static Optional<ElementsResult> elements(WireReply.Response response, boolean withTtls) {
        if (response.status() != OK) {
            return isMissing(ProblemBody.of(response)) ? Optional.of(new ElementsResult.Missing()) : Optional.empty();
        }
        Json body = response.json();
        return RequiredMembers.parse(
                body,
                members -> new ElementsResult.Page(
                        members.summary(),
                        members.revision(),
                        body.number("expiresMillis"),
                        required(body.member("elements").map(Json::value).flatMap(ElementJson::read)).stream()
                                .map(element -> withTtls ? element : withoutTtl(element))
                                .toList(),
                        cursor(members)));
    }

    private static Element withoutTtl(Element element) {
        return element.kind() == Element.Kind.EXPIRING_FIELD
                ? Element.of(Element.Kind.FIELD, element.part("field"), element.part("value"))
                : element;
    }

    /** Parses a batch of reads, all of which must have returned a record. The error for a collection includes one. */
    public static Optional<RecordsResult> records(WireReply.Response response, int keys) {
        return parse(response, members -> {
            List<Json> items = members.json().elements("items");
            require(items.size() == keys);
            return new RecordsResult.Records(
                    items.stream().map(ReadReplies::record).toList());
        });
    }

    private static Optional<Record> record(Json item) {
        if (ProblemBody.of(item).filter(ReadReplies::isMissing).isPresent()) {
            return Optional.empty();
        }
        RequiredMembers members = new RequiredMembers(item);
        return Optional.of(new Record(
                required(members.value()),
                members.revision(),
                item.number("modifiedMillis").orElse(0),
                item.number("expiresMillis").orElse(Record.NEVER),
                ""));
    }

    private static boolean isMissing(ProblemBody problem) {
        return problem.refusal().is(Problem.KEY_NOT_FOUND);
    }

    public static Optional<CountResult> count(WireReply.Response response) {
        return parse(response, members -> new CountResult.Counted(members.number("count")));
    }

    private static <T> Optional<T> parse(WireReply.Response response, Function<RequiredMembers, T> parser) {
        return response.status() == OK ? RequiredMembers.parse(response.json(), parser) : Optional.empty();
    }
}
