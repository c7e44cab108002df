package io.quorate.redis.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Value;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.redis.Reply;
import io.quorate.redis.CommandFixture;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IndexCommandsTest {
    private static final String GOLDEN =
            "0102100946542e43524541544505696e646578024f4e044841534806505245464958013102613a084c414e475541474507656e676c6973680553434f5245013106534348454d4101740354414709534550415241544f52012c030b46542e414c49415341444405616c69617305696e6465781ecef4ba";

    private final CommandFixture redis = new CommandFixture();

    private Optional<Value> stored() {
        return redis.keyspace
                .byStoredKey()
                .stored(InternalRecord.INDEXES.in(redis.keyspace.context().database()));
    }

    private Value catalog() {
        return stored().orElseThrow();
    }

    @Test
    void theCatalogHasAFixedFormatAndRejectsAnyDamage() {
        Value golden = Value.raw(Bytes.wrap(HexFormat.of().parseHex(GOLDEN)), IndexCatalog.CONTENT_TYPE);
        IndexCatalog decoded = IndexCatalog.decode(golden).orElseThrow();
        assertThat(decoded.encode()).isEqualTo(golden);
        decoded.commands().forEach(command -> assertThat(redis.run(command)).isEqualTo(Reply.OK));
        assertThat(catalog()).isEqualTo(golden);
        assertThat(decoded.resolve(Bytes.utf8("alias"))).contains(Bytes.utf8("index"));
        for (int position = 0; position < golden.bytes().length(); position++) {
            byte[] damaged = golden.bytes().toArray();
            damaged[position] ^= 4;
            assertThat(IndexCatalog.decode(Value.raw(Bytes.wrap(damaged), IndexCatalog.CONTENT_TYPE)))
                    .isEmpty();
            assertThat(IndexCatalog.decode(Value.raw(golden.bytes().slice(0, position), IndexCatalog.CONTENT_TYPE)))
                    .isEmpty();
        }
    }

    @Test
    void chineseIsStoredOnlyOnceEveryNodeCanReadIt() {
        redis.level = FeatureLevel.V0_6;
        assertThat(redis.call("FT.CREATE index LANGUAGE chinese SCHEMA t TEXT")).contains("0.7.0");
        redis.level = FeatureLevel.V0_7;
        assertThat(redis.call("FT.CREATE index LANGUAGE chinese SCHEMA t TEXT")).isEqualTo("OK");
        assertThat(HexFormat.of().formatHex(catalog().bytes().toArray()))
                .isEqualTo(
                        "0101100946542e43524541544505696e646578024f4e044841534806505245464958013100084c414e4755414745076368696e6573650553434f5245013106534348454d410174045445585406574549474854013162a0b973");
    }

    @Test
    void aliasesNameIndexesAndEndWithThem() {
        redis.call("FT.CREATE one SCHEMA a TAG");
        redis.call("FT.CREATE two SCHEMA a TAG");
        assertThat(redis.call("FT.CREATE one SCHEMA b TAG")).isEqualTo("Index already exists");
        assertThat(redis.call("FT.ALIASADD current one")).isEqualTo("OK");
        assertThat(redis.call("FT.ALIASADD current two")).isEqualTo("Alias already exists");
        assertThat(redis.call("FT.ALIASUPDATE one two")).isEqualTo("Alias already exists");
        assertThat(redis.call("FT.ALIASADD other current")).startsWith("Unknown index name");
        assertThat(redis.call("FT.ALIASDEL one")).isEqualTo("Alias does not exist");
        assertThat(redis.call("FT.ALIASUPDATE current two")).isEqualTo("OK");
        assertThat(redis.call("FT.DROPINDEX current")).isEqualTo("OK");
        assertThat(redis.call("FT._LIST")).isEqualTo("one");
        assertThat(redis.call("FT.SEARCH current *")).isEqualTo("current: no such index");
        assertThat(redis.call("FT.DROPINDEX one")).isEqualTo("OK");
        assertThat(stored()).isEmpty();
    }

    @Test
    void noOtherCommandReachesTheCatalog() {
        redis.call("FT.CREATE index SCHEMA a TAG");
        Value before = catalog();
        assertThat(redis.call("DEL .quorate-search-indexes")).isEqualTo("0");
        assertThat(redis.call("SET .quorate-search-indexes x")).isEqualTo("OK");
        assertThat(catalog()).isEqualTo(before);
    }

    @Test
    void aFilterMustBeAnExpression() {
        assertThat(redis.call("FT.CREATE index FILTER ( SCHEMA a NUMERIC")).containsIgnoringCase("syntax error");
    }
}
