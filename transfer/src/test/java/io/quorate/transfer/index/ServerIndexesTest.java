package io.quorate.transfer.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.redis.search.IndexDefinition;
import io.quorate.transfer.redis.Resp;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServerIndexesTest {
    private static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }

    private static Reply reply(Object value) {
        return value instanceof List<?> items
                ? Reply.array(items, ServerIndexesTest::reply)
                : Reply.bulk(value.toString());
    }

    private static Arguments create(String... attributes) {
        return ServerIndexes.create(
                Bytes.utf8("i"),
                Map.of(
                        "index_options", reply(List.of("NOHL")),
                        "index_definition",
                                reply(List.of(
                                        "key_type",
                                        "JSON",
                                        "prefixes",
                                        words("a: b:"),
                                        "default_score",
                                        "0.5",
                                        "payload_field",
                                        "__payload",
                                        "indexes_all",
                                        "false")),
                        "stopwords_list", Reply.array(),
                        "attributes",
                                reply(Stream.of(attributes)
                                        .map(ServerIndexesTest::words)
                                        .toList())));
    }

    @Test
    void theReplyOfRedisBecomesTheCommandThatCreatedTheIndex() throws CommandException {
        Arguments derived = create(
                "identifier $.t attribute t type TEXT WEIGHT 2 SORTABLE UNF NOSTEM",
                "identifier $.g attribute g type TAG SEPARATOR  CASESENSITIVE",
                "identifier $.v attribute v type VECTOR algorithm HNSW data_type FLOAT32 dim 4 distance_metric IP M 8 ef_construction 50 INDEXMISSING");
        String original =
                "FT.CREATE i ON JSON PREFIX 2 a: b: SCORE 0.5 NOHL STOPWORDS 0 SCHEMA $.t AS t TEXT NOSTEM WEIGHT 2 SORTABLE UNF"
                        + " $.g AS g TAG CASESENSITIVE $.v AS v VECTOR HNSW 10 TYPE FLOAT32 DIM 4 DISTANCE_METRIC IP M 8 EF_CONSTRUCTION 50 INDEXMISSING";
        assertThat(IndexDefinition.parse(derived))
                .isEqualTo(IndexDefinition.parse(new Arguments(Resp.command(words(original)))));
    }

    @Test
    void aCatalogWithAnyOtherCommandIsNotImported() {
        IndexCatalog catalog = IndexCatalog.empty();
        catalog.add(create("identifier t attribute t type TAG"));
        assertThat(IndexCatalog.decode(catalog.encode())).contains(catalog);
        catalog.add(new Arguments(Resp.command("SET", "key", "value")));
        assertThat(IndexCatalog.decode(catalog.encode())).isEmpty();
    }

    @Test
    void anUnsupportedFieldIsNotLeftOut() {
        assertThat(IndexCopier.obstacle(create("identifier $.s attribute s type GEOSHAPE coord_system FLAT")))
                .contains("ERR GEOSHAPE is not supported");
        assertThat(IndexCopier.obstacle(create("identifier $.v attribute v type VECTOR")))
                .isPresent();
    }
}
