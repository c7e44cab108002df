package io.quorate.http;

import static io.quorate.http.HttpFixture.send;
import static io.quorate.http.HttpFixture.sendBody;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.cluster.ClusterMap;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** How the routes for strings treat a Redis collection. */
class CollectionSummaryHttpTest {
    private static final String JSON = "Content-Type: application/json";
    private static final String SUMMARY = "{\"type\":\"hash\",\"length\":3}";

    private final HttpFixture fixture = new HttpFixture();
    private final FakeWorkerService worker = new FakeWorkerService("w1");
    private final int port = fixture.worker(worker);

    CollectionSummaryHttpTest() {
        worker.map = new ClusterMap(3, Optional.empty(), 8, 3, 2, Map.of(), Map.of());
        worker.store(Bytes.utf8("h"), new CollectionSummary("hash", 3).toValue(), new Revision(3, 7));
        worker.store(Bytes.utf8("s"), Value.json(SUMMARY), new Revision(3, 8));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void aReadIsRejectedWithTheTypeAndTheRoute() throws IOException {
        ReceivedResponse get = send(port, "GET", "/kv/h", "If-None-Match: \"3-7\"");
        assertThat(get.status()).isEqualTo(400);
        assertThat(get.json().path("detail").stringValue()).contains("holds a hash", "GET /collections/");
        assertThat(get.json().path("collection")).hasToString(SUMMARY);

        ReceivedResponse head = send(port, "HEAD", "/kv/h");
        assertThat(head.status()).isEqualTo(400);
        assertThat(head.header("Quorate-Content-Type")).contains(CollectionSummary.CONTENT_TYPE);
        assertThat(head.header("Quorate-Revision")).contains("3-7");
    }

    @Test
    void onlyTheItemOfTheCollectionFailsInABatchAndItCarriesTheRecord() throws IOException {
        String batch = "{\"items\":[{\"op\":\"get\",\"key\":\"h\"},{\"op\":\"get\",\"key\":\"s\"}]}";
        JsonNode items = sendBody(port, "POST", "/batch", batch, JSON).json().path("items");
        assertThat(items.findValuesAsString("status")).containsExactly("400", "200");
        assertThat(items.findValuesAsString("revision")).containsExactly("3-7", "3-8");
        assertThat(items.at("/0/value").stringValue()).isEqualTo(SUMMARY);
    }

    @Test
    void aListingHasTheTypeAndLengthWithOrWithoutValues() throws IOException {
        for (String values : List.of("true", "false")) {
            JsonNode items = send(port, "GET", "/kv?values=" + values).json().path("items");
            assertThat(items.at("/0/collection")).hasToString(SUMMARY);
            assertThat(items.get(0).has("value")).hasToString(values);
            assertThat(items.get(1).has("collection")).isFalse();
        }
    }

    @Test
    void noRouteStoresASummaryOrAnInternalContentType() throws IOException {
        for (String type :
                List.of(CollectionSummary.CONTENT_TYPE, " " + CollectionSummary.CONTENT_TYPE, "\\u0000hash")) {
            String value = "\"value\":\"x\",\"contentType\":\"" + type + "\"}";
            String batch = "{\"items\":[{\"op\":\"put\",\"key\":\"k\"," + value + "]}";
            assertThat(sendBody(port, "POST", "/batch", batch, JSON).status()).isEqualTo(400);
            assertThat(sendBody(port, "POST", "/replicate/k", "{" + value, JSON).status())
                    .isEqualTo(400);
        }
        assertThat(sendBody(port, "PUT", "/kv/k", SUMMARY, "Content-Type: " + CollectionSummary.CONTENT_TYPE)
                        .text())
                .contains("cannot be stored");
        assertThat(worker.commands).isEmpty();
    }
}
