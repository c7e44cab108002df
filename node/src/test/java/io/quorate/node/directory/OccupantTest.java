package io.quorate.node.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.config.Role;
import io.quorate.platform.failure.StartupException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OccupantTest {
    /** The columns are for up, controller, worker and serve. Each has a part of its refusal, or "-". */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        notes.txt                                  | -            | -            | -            | -
        .quorate/LOCK .quorate/node.new            | -            | -            | -            | -
        cluster.json                               | -            | up           | up           | up
        .quorate/metadata/peers                    | controller   | -            | controller   | controller
        .quorate/identity                          | worker       | worker       | -            | worker
        .quorate/loops/2/.quorate/identity         | worker       | worker       | -            | worker
        .quorate/identity node node.lock dump.rdb  | worker       | worker       | -            | worker
        .quorate/identity .quorate/metadata/peers  | controller   | -            | -            | no file
        .quorate/node                              | serve        | serve        | serve        | -
        .quorate/node .quorate/identity            | serve        | serve        | serve        | -
        .quorate/migrating .quorate/metadata/peers | serve        | serve        | serve        | -
        .quorate/identity replacing/.quorate/node  | serve        | serve        | serve        | -
        node worker/.quorate/identity              | serve        | serve        | serve        | -
        node node.lock                             | serve        | serve        | serve        | -
        quorate/.quorate/node                      | redis-server | redis-server | redis-server | -
        quorate-x/node quorate-x/node.lock         | redis-server | redis-server | redis-server | -
        dump.rdb                                   | dump.rdb     | dump.rdb     | dump.rdb     | -
        appendonlydir/manifest                     | not load     | not load     | not load     | -
        """)
    void noCommandStartsEmptyBesideTheDataOfAnother(
            String files, String up, String controller, String worker, String serve, @TempDir Path root)
            throws Exception {
        TestDirectories.files(root, files);

        assertThat(Stream.of(Role.CLUSTER, Role.CONTROLLER, Role.WORKER, Role.NODE)
                        .map(role -> outcome(root, role)))
                .zipSatisfy(
                        Stream.of(up, controller, worker, serve).toList(),
                        (outcome, expected) -> assertThat(outcome)
                                .matches(
                                        expected.equals("-")
                                                ? "-"
                                                : ".*(?:quorate |Redis's |would |but )" + expected + ".*"));
    }

    private static String outcome(Path root, Role role) {
        try {
            Occupant.check(root, role);
            return "-";
        } catch (StartupException refused) {
            // The hint for Redis's files names further commands.
            return String.valueOf(refused.getMessage()).replaceFirst(" Load it with.*", "");
        }
    }
}
