package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Authorizer;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Grant;
import io.quorate.core.access.GrantSyntax;
import io.quorate.core.access.Permissions;
import io.quorate.core.access.Security;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.Arguments;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.command.CommandTable;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The categories of search are those that RediSearch registers, and the checks of keys those of Redis 8.8. */
class RedisUserPermissionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            +@all -@dangerous | FT.DROPINDEX i DD          | false
            +@all -@dangerous | FT.DROP i                  | false
            +@all -@dangerous | FT.TAGVALS i f             | false
            +@all -@dangerous | FT._LIST                   | true
            +@all -@admin     | FT._LIST                   | false
            +@read            | FT._LIST                   | false
            +@read            | FT.INFO i                  | false
            +@read            | FT.SEARCH i q              | true
            +@write           | FT.CREATE i SCHEMA f TAG   | false
            +@write           | FT.ALIASDEL a              | false
            +@write           | FT.DROPINDEX i             | true
            +@slow            | FT.CREATE i SCHEMA f TAG   | false
            +@slow            | JSON.DEL app/a             | false
            +@slow            | FT.DROPINDEX i             | true
            +@search          | FT.CREATE i SCHEMA f TAG   | true
            +@all             | EVAL return 1 shared/a     | false
            +@all             | FCALL f 1 shared/a         | false
            +@all             | EVAL_RO return 1 shared/a  | true
            +@all             | FCALL_RO f 1 shared/a      | true
            +@all             | EVAL return 1 app/a        | true
            %R~a? db=1 +@all  | EVAL return 1 ab           | false
            ~a? db=1 +@all    | EVAL return 1 ab           | true
            +@all             | SORT app/a BY app/*        | false
            +@all             | SORT_RO app/a GET app/*    | false
            +@all             | SORT app/a BY nosort GET # | true
            """)
    void aUserGetsWhatRedisAllows(String rules, String line, boolean isAllowed) {
        List<Grant> grants = Stream.of("write-db:1:app/", "read-db:1:shared/", "redis:" + rules)
                .map(text -> GrantSyntax.parse(text, Numbering.DEFAULT).orElseThrow())
                .toList();
        Authorizer authorizer = new Authorizer();
        authorizer.update(AccessRules.NONE
                .withRole("app", grants)
                .withUser("ann", new AccessRules.User("hash", List.of("app")))
                .with(Security.REQUIRED));
        Permissions permissions = authorizer.permissionsOf(Caller.delegated("ann", "test"), 0);
        Arguments command =
                new Arguments(Stream.of(line.split(" ")).map(Bytes::utf8).toList());
        CommandSpec<?> spec = CommandTable.find(command.at(0)).orElseThrow();

        assertThat(spec.isPermitted(command, new Database(1), permissions)
                        && spec.isAllowed(command, new Database(1), permissions))
                .isEqualTo(isAllowed);
    }
}
