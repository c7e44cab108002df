package io.quorate.transfer.importer;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.key.WholeKey;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** CSV tables, and the exports of etcd and Consul. */
class ForeignFormatsTest {
    private static List<String> read(String text) throws Exception {
        List<String> found = new ArrayList<>();
        var input = ImportInput.stream(
                new ByteArrayInputStream(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8)),
                FakeCluster.FORMATS);
        List<String> errors = new ArrayList<>();
        input.opener().open(new Warnings(found::add)).copyTo(new KeyTarget() {
            @Override
            public void write(Item item) {
                WholeKey each = ((Item.Key) item).whole();
                found.add(each.key().asUtf8().orElseThrow() + "="
                        + each.record().value().bytes().asUtf8().orElseThrow());
            }

            @Override
            public void write(String location, Item item) {
                if (item instanceof Item.Rejected) {
                    errors.add(location + ": " + item);
                } else {
                    write(item);
                }
            }
        });
        return errors.isEmpty() ? found : errors;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key,value\na,'x,''y''\nz'\n\nü,\n",
                "\uFEFFKey;Value\r\na;'x,''y''\nz'\r\nü;\r\n;\r\n",
                "'value'\t'key'\texpiresMillis\n'x,''y''\nz'\ta\t\n\tü\t9999999999999",
                "{'header':{'revision':3},'kvs':[{'key':'YQ==','version':1,'value':'eCwieSIKeg=='},{'key':'w7w='}],'count':2}",
                "[\n\t{\n\t\t'key': 'a', 'flags': 0, 'value': 'eCwieSIKeg=='},{'key':'ü','flags':0,'value':''}]"
            })
    void eachFormatYieldsTheSameKeys(String text) throws Exception {
        assertThat(read(text)).containsExactly("a=x,\"y\"\nz", "ü=");
    }

    @Test
    void spacesArePreservedUnlessTheHeaderIsPadded() throws Exception {
        assertThat(read("key,value\na,1\nb, 2 \n")).containsExactly("a=1", "b= 2 ");
    }

    @Test
    void errorsAndOmittedDataAreReported() throws Exception {
        assertThat(read("key,name\na,1").getFirst()).contains("line 1", "it has key, name");
        assertThat(read("key,value\na,1,2").getFirst()).contains("line 2", "3 cells");
        assertThat(read("key,value\na,'1").getFirst()).contains("line 2", "invalid CSV");
        assertThat(read("{'header':{},'kvs':[{'key':'YQ=='}").getFirst()).contains("truncated JSON");
        assertThat(read("{'header':{},'kvs':[{'key':'YQ==','value':'','lease':7}],'more':true}")
                        .toString())
                .contains("lease", "--limit");
        assertThat(read("{'header':{}}")).isEmpty();
    }
}
