package io.quorate.node.redisconf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Grant;
import io.quorate.core.access.GrantSyntax;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.node.access.DeclaredUser;
import io.quorate.node.access.Secrets;
import io.quorate.node.config.InvalidSettingsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsersTest {
    private static List<DeclaredUser> users(String lines) throws InvalidSettingsException {
        return Configs.users(lines);
    }

    private static String text(List<Grant> grants) {
        return String.join(", ", GrantSyntax.texts(grants, new Numbering(16)));
    }

    @Test
    void rulesAreTranslatedAgainForAnotherShardedDatabase() throws Exception {
        Numbering actual = new Numbering(1);
        DeclaredUser user = users("databases 3; user app on ~a* +get").getLast().in(actual);

        assertThat(GrantSyntax.texts(user.grants(), actual))
                .filteredOn(text -> text.startsWith("write"))
                .containsExactly("write-db:0:a", "write-db:2:a");
    }

    @Test
    void rulesReachTheShardedDatabaseOnlyIfTheyNameIt() throws Exception {
        assertThat(text(users("databases 18; user app on ~a* +get").getLast().grants()))
                .contains("write-db:15:a, write-db:17:a")
                .doesNotContain("write:");
        assertThat(text(users("databases 18; user app on ~* db=16 +get")
                        .getLast()
                        .grants()))
                .endsWith(", write-db:16");
        assertThat(text(users("databases 18; user app on ~a db=0,16 +get")
                        .getLast()
                        .grants()))
                .startsWith("redis:~a db=0,16 ");
        assertThat(users("databases 18; user app on db=16 +get ~" + new Database(1).prefix() + "*")
                        .getLast()
                        .grants())
                .noneMatch(Grant::hasKeys);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        ~* &* +@all                         ; write:, monitor, admin
        allkeys allchannels -get allcommands ; write:, monitor, admin
        ~* +@all                            ; redis:+@all, write:, monitor, admin
        ~* &* +@all -@admin -@dangerous -script ; redis:&* +@all -@admin -@dangerous -script, write:
        ~* +@READ +ping -@json -@bloom      ; redis:-@all +@read +ping -@json, write:
        ~* +@all -@search                   ; redis:+@all -@search, write:, monitor, admin
        %R~* &news &chat.* +@pubsub         ; redis:&news &chat.* -@all +@pubsub, read:
        ~app:* +get                         ; redis:-@all +get, write-db:0:app:, write-db:1:app:
        %R~a* %W~a* +get                    ; redis:-@all +get, write-db:0:a, write-db:1:a
        +client|list -debug +function|load  ; redis:-@all +client|list -debug +function|load, write-functions, monitor
        ~* &* +@all resetkeys resetchannels -@all ; redis:-@all
        ~a? +@fast reset on +ping           ; redis:-@all +ping
        ~* -@all +@fast +bf.add +@ratelimit ; redis:-@all +@fast +bf.add, write:
        ~exact %W~log* ~a* +get             ; redis:~exact %W~log* ~a* alldbs -@all +get, write-db:0:a, write-db:1:a
        ~* db=1 +@read +select              ; redis:-@all +@read +select -flushall -flushdb -select +select|1, write-db:1
        ~* +@read (+set ~a*) ( +del ~b* )   ; redis:~* alldbs -@all +@read, redis:~a* alldbs -@all +set, redis:~b* alldbs -@all +del, read:
        role=reader                         ; redis:-@all +@read, write-db:0:r, write-db:1:r
        ~* &* +@all off                     ; ''
        """)
    void rulesBecomeGrants(String rules, String expected) throws Exception {
        assertThat(text(users("databases 2; role reader ~r* +@read; user app on >pw " + rules)
                        .getLast()
                        .grants()))
                .isEqualTo(expected);
    }

    @Test
    void prefixesThatNeedTooManyGrantsBecomePatterns() throws Exception {
        assertThat(users("databases 256; user app on ~a* ~b* +get").getLast().grants())
                .hasSizeLessThanOrEqualTo(AccessRules.MAX_LIST_LENGTH)
                .startsWith(new Grant(Grant.Kind.REDIS, "~a* ~b* alldbs -@all +get"));
    }

    @Test
    void aUserWithoutAPasswordIsEnabledOnlyForCertificates() throws Exception {
        String user = "user app on ~* +get; user old off; tls-port 1;";

        assertThat(users(user).getFirst().digests()).isEmpty();
        assertThat(users(user + "tls-auth-clients-user CN"))
                .map(each -> each.digests().size())
                .containsExactly(1, 0);
    }

    @Test
    void channelsAreOpenOnlyIfTheConfigurationSaysSo() throws Exception {
        assertThat(users("user app on ~* +@all; acl-pubsub-default allchannels")
                        .getLast()
                        .grants())
                .isEqualTo(AccessRules.ALL_GRANTS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        app on +@all -flushal       ; -flushal, which names no command
        app on +@all -@danger       ; -@danger, which names no command
        app on db=0 +get (db=1 +set) ; different databases
        app on role=missing         ; which no line defines
        app on (~a* +get            ; unmatched parenthesis
        app on hunter2              ; unknown word as its rule 2
        app on #hunter2             ; not 64 lowercase
        app on >a <hunter2          ; removes a password
        app on >a >b >c >d >e >f >g >h >i ; more than 8 passwords
        a/b on                      ; needs a name
        first on                    ; a second time
        """)
    void aRuleThatCannotBeEnforcedStopsTheStart(String rules, String message) {
        assertThatThrownBy(() -> users("user first; user " + rules))
                .hasMessageStartingWith("Standard input, line 2: 'user' ")
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void theDefaultUserGetsRequirepassUnlessItsLineHasAPasswordOrIsOff() throws Exception {
        DeclaredUser withPassword = DeclaredUser.withPassword("pw");

        assertThat(users("requirepass \"\"; user default on nopass sanitize-payload ~* &* +@all"))
                .singleElement()
                .matches(DeclaredUser::isOpenDefault);
        assertThat(users("requirepass pw")).containsExactly(withPassword);
        assertThat(users("requirepass pw; user default on nopass ~* &* +@all")).containsExactly(withPassword);
        assertThat(users("requirepass other; user default on >old #" + Secrets.digest("pw") + " <old ~* &* +@all"))
                .containsExactly(withPassword);
        assertThat(users("requirepass pw; user default off nopass ~* &* +@all"))
                .containsExactly(new DeclaredUser("default", List.of(), false, List.of()));
        assertThatThrownBy(() -> Configs.settings("requirepass pw; password-file p"))
                .hasMessageContaining("line 2: 'password-file' defines");
    }

    @Test
    void anAclFileHasNoQuotingAndItsOwnLineNumbers(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("users.acl");
        String lines = "dir " + directory + "; aclfile users.acl";
        Files.writeString(file, "user default off\r\n\r\nuser app on  >\"pw' ~* &* +@all\n");

        assertThat(users(lines).getLast().digests()).containsExactly(Secrets.digest("\"pw'"));
        assertThatThrownBy(() -> users(lines + "; user x")).hasMessageContaining("together with aclfile");

        Files.writeString(file, "user default off\nport 1");
        assertThatThrownBy(() -> users(lines)).hasMessageStartingWith(file + ", line 2: ");
    }
}
