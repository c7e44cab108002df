package io.quorate.cli.command.key;

import io.quorate.api.Problem;
import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.KeyText;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.RemoteCommand;
import io.quorate.cli.command.Table;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate search} and {@code quorate indexes}. A controller forwards their requests to a worker. */
public final class SearchCommands {
    private static final String DATABASE = "The database, from 0 to 255. Default: 0.";

    private SearchCommands() {}

    private static String text(JsonNode object, String name) {
        return object.has(name)
                ? KeyText.printable(object.path(name).asString(""), Integer.MAX_VALUE)
                : "base64:" + object.path(name + "Base64").asString("");
    }

    @Command(name = "indexes", description = "Lists the search indexes of a Redis database, with their size and lag.")
    public static final class Indexes extends AdminCommand {
        @Option(names = "--db", paramLabel = "N", description = DATABASE)
        private int database;

        @Override
        protected void run(AdminClient client) throws RequestFailedException {
            JsonNode list = client.json("/ui/api/indexes?db=" + database);
            Table table = new Table("INDEX", "ON", "PREFIXES", "DOCUMENTS", "SIZE", "PENDING", "FAILURES", "STATE");
            list.path("indexes").forEach(index -> addRow(table, index));
            out.print(table.toString(), list);
            for (JsonNode index : list.path("indexes")) {
                if (index.has("lastFailure") && !out.isJson()) {
                    String key = index.has("lastFailureKey") ? ", at " + text(index, "lastFailureKey") : "";
                    out.note("Last error of " + text(index, "name") + key + ": "
                            + Printable.of(text(index, "lastFailure")));
                }
            }
        }

        private static void addRow(Table table, JsonNode index) {
            if (!index.has("keyType")) {
                table.row(text(index, "name"), "?", "?", "?", "?", "?", "?", "?");
                return;
            }
            table.row(
                    text(index, "name"),
                    text(index, "keyType"),
                    index.path("prefixes")
                            .valueStream()
                            .map(prefix -> KeyText.printable(prefix.asString("") + "*", KeyText.MAX_VALUE_CHARS))
                            .collect(Collectors.joining(" ")),
                    index.path("documents"),
                    Output.size(index.path("sizeBytes").asLong(0)),
                    index.path("pendingKeys"),
                    index.path("failures"),
                    index.path("building").asBoolean(false)
                            ? (int) (100 * index.path("progress").asDouble(0)) + "% built"
                            : "ready");
        }
    }

    @Command(
            name = "search",
            description = {
                "Finds the hashes or JSON documents that match a query of FT.SEARCH, in dialect 2.",
                "The table shortens long values. -o json prints them whole."
            })
    public static final class Search extends RemoteCommand {
        /** A search may wait a minute for its index to be built, and then run for 30 seconds. */
        private static final Duration TIMEOUT = Duration.ofMinutes(2);

        @Parameters(index = "0", paramLabel = "INDEX", description = "The name or an alias of the index.")
        private String index = "";

        @Parameters(
                index = "1",
                paramLabel = "QUERY",
                description = "The query; '*' matches all. Put -- before a leading '-'.")
        private String query = "";

        @Option(names = "--db", paramLabel = "N", description = DATABASE)
        private int database;

        @Option(names = "--limit", paramLabel = "N", description = "The maximum number of results. Default: 10.")
        private int limit = 10;

        @Option(names = "--offset", paramLabel = "N", description = "The number of results to skip. Default: 0.")
        private int offset;

        @Option(names = "--sort", paramLabel = "FIELD", description = "Sorts by this field. Default: by relevance.")
        private @Nullable String sort;

        @Option(names = "--descending", description = "Reverses the order of --sort.")
        private boolean descending;

        @Option(
                names = "--field",
                paramLabel = "NAME",
                description = "Prints this field or JSON path; may be repeated. Default: the whole key.")
        private List<String> fields = new ArrayList<>();

        @Option(
                names = "--param",
                paramLabel = "NAME=TEXT",
                description = "The value of $NAME in the query; may be repeated.")
        private Map<String, String> parameters = new LinkedHashMap<>();

        @Option(
                names = "--vector",
                paramLabel = "NAME=ARRAY",
                description = "The same for a vector, as a JSON array of numbers.")
        private Map<String, String> vectors = new LinkedHashMap<>();

        @Option(
                names = "--vector-type",
                paramLabel = "TYPE",
                description = "The TYPE of the vector field. Default: FLOAT32.")
        private String vectorType = "FLOAT32";

        @Override
        protected void execute() throws CommandFailedException {
            String body = body();
            try (AdminClient client = cluster.client(TIMEOUT)) {
                var response = client.toController("POST", "/ui/api/search?db=" + database, Optional.of(body));
                if (out.isJson()) {
                    // Parsing would change the numbers in documents.
                    out.line(response.text());
                } else {
                    print(response.json());
                }
            } catch (RequestFailedException failure) {
                throw failure.isUnknown()
                        ? RequestFailedException.notApplied(
                                Problem.DEADLINE,
                                "The search got no response. Retry it, with a lower --limit if its results are large.")
                        : failure;
            }
        }

        private String body() throws CommandFailedException {
            ObjectNode body = JsonMapper.shared()
                    .createObjectNode()
                    .put("index", index)
                    .put("query", query)
                    .put("limit", limit)
                    .put("offset", offset)
                    .put("vectorType", vectorType);
            if (sort != null) {
                body.put("sort", sort).put("descending", descending);
            } else if (descending) {
                throw CommandFailedException.usage("--descending requires --sort.");
            }
            fields.forEach(field -> body.withArrayProperty("fields").add(field));
            ObjectNode values = body.putObject("params");
            parameters.forEach(values::put);
            for (var vector : vectors.entrySet()) {
                try {
                    values.set(vector.getKey(), JsonMapper.shared().readValue(vector.getValue(), ArrayNode.class));
                } catch (JacksonException malformed) {
                    throw CommandFailedException.usage(
                            "--vector takes a name and a JSON array, such as 'v=[0.1,0.2]'.");
                }
            }
            return body.toString();
        }

        private void print(JsonNode found) {
            List<JsonNode> results = found.path("results").valueStream().toList();
            List<Map<String, String>> rows = results.stream().map(Search::cells).toList();
            List<String> columns = rows.stream()
                    .flatMap(row -> row.keySet().stream())
                    .distinct()
                    .toList();
            Table table =
                    new Table(Stream.concat(Stream.of("KEY"), columns.stream().map(Search::shortened))
                            .toArray(String[]::new));
            for (int at = 0; at < rows.size(); at++) {
                Map<String, String> row = rows.get(at);
                table.row(Stream.concat(
                                Stream.of(text(results.get(at), "key")),
                                columns.stream().map(name -> shortened(row.getOrDefault(name, "-"))))
                        .toArray());
            }
            if (!rows.isEmpty()) {
                out.line(table.toString());
            }
            out.note("Results: " + rows.size() + " of " + found.path("total") + ".");
        }

        /** The members of a document are columns, like the fields of a hash. */
        private static Map<String, String> cells(JsonNode result) {
            Map<String, String> cells = new LinkedHashMap<>();
            JsonNode document = result.path("document");
            if (!document.isMissingNode() && !document.isObject()) {
                cells.put("$", document.toString());
            }
            document.forEachEntry(
                    (name, value) -> cells.put(name, value.isString() ? value.stringValue() : value.toString()));
            result.path("fields").forEachEntry((name, value) -> cells.put(name, value.asString("")));
            result.path("fieldsBase64").forEachEntry((name, value) -> cells.put(name, "base64:" + value.asString("")));
            return cells;
        }

        private static String shortened(String text) {
            return KeyText.printable(text, KeyText.MAX_VALUE_CHARS);
        }
    }
}
