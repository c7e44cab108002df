package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Authorizer;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.Grant;
import io.quorate.core.access.GrantSyntax;
import io.quorate.core.access.Permissions;
import io.quorate.core.access.Security;
import io.quorate.core.key.Numbering;
import io.quorate.core.port.AccessService;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AclCommandsTest {
    private static final String HASH = "hash-of-the-password";
    private static final AccessRules RULES = AccessRules.NONE
            .withRole("app", grants(Stream.of("write:app/", "read:a* b\n")))
            .withUser("ann", new AccessRules.User(HASH, List.of("app")))
            .withUser("idle", new AccessRules.User(HASH, List.of()))
            .withUser("root", new AccessRules.User(HASH, List.of("admin")))
            .with(Security.REQUIRED);

    private static List<Grant> grants(Stream<String> texts) {
        return texts.map(text -> GrantSyntax.parse(text, Numbering.DEFAULT).orElseThrow())
                .toList();
    }

    /** @param user empty for an anonymous connection */
    static FakeConnection connect(AccessRules rules, String user) {
        Authorizer authorizer = new Authorizer();
        authorizer.update(rules);
        AccessService access = new AccessService() {
            @Override
            public AccessRules rules() {
                return rules;
            }

            @Override
            public Permissions of(Caller caller) {
                return authorizer.permissionsOf(caller, 0);
            }

            @Override
            public void authenticate(Credentials credentials, String source, Consumer<AuthResult> callback) {
                callback.accept(new AuthResult.Authenticated(Caller.delegated(user, source)));
            }
        };
        FakeConnection connection = new FakeConnection(
                new FakeKeyspace(), FakeConnection.settings(1, false, true, access), FakeConnection.newRegistry());
        connection.call("AUTH any secret");
        return connection;
    }

    /** Returns the reply without the lengths of strings. */
    private static String call(AccessRules rules, String user, String line) {
        return connect(rules, user).call(line).replaceAll("\\$\\d+ ", "");
    }

    @Test
    void redisRulesLimitCommandsAndReplaceTheGrantsOfChannels() {
        AccessRules rules = RULES.withRole("app", grants(Stream.of("write:", "redis:&news +@all -@dangerous -set")));

        assertThat(Stream.of(
                        "KEYS *",
                        "SET a 1",
                        "CONFIG GET port",
                        "PUBLISH other a",
                        "PSUBSCRIBE news*",
                        "QUORATE.REPORT a b c d"))
                .allSatisfy(line -> assertThat(call(rules, "ann", line)).startsWith("-NOPERM"));
        assertThat(call(rules, "ann", "GET a")).isEqualTo("$-1");
        assertThat(call(rules, "root", "ACL DRYRUN ann PUBLISH news a")).isEqualTo("+OK");
        assertThat(call(rules, "root", "ACL DRYRUN ann SET a 1")).contains("no permissions");
        assertThat(call(rules, "root", "ACL LIST"))
                .contains("user ann on ~* resetchannels &news +@all -@dangerous -set ");
    }

    @Test
    void keysAreShownByNameWithTheirDatabases() {
        AccessRules rules = RULES.withRole(
                "app",
                grants(Stream.of(
                        "write-db:1:a",
                        "write-db:3:a",
                        "read-db:2",
                        "read-db:0",
                        "write-functions",
                        "redis:&news +get")));

        assertThat(call(rules, "root", "ACL LIST"))
                .contains("user ann on %R~* db=0,2 resetchannels &news +get (~a* db=1,3 +get) ");
        assertThat(call(rules, "root", "ACL GETUSER ann"))
                .contains("selectors *1 *8 commands +get keys ~a* channels  databases db=1,3 roles");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"MONITOR", "SYNC", "SAVE", "FUNCTION DUMP", "FUNCTION FLUSH", "PSUBSCRIBE __key*", "PUBLISH a b"
            })
    void theShardedDatabaseIsNotTheWholeCluster(String line) {
        AccessRules rules = RULES.withRole("app", grants(Stream.of("write-db:0", "monitor")));

        assertThat(call(rules, "ann", "SET a 1")).isEqualTo("+OK");
        assertThat(call(rules, "ann", line)).startsWith("-NOPERM");
    }

    @Test
    void theCommandsOfASelectorStayInItsDatabases() {
        FakeConnection connection = connect(
                RULES.withRole("app", grants(Stream.of("redis:~* db=1 +get +select", "redis:~* db=2 +set"))), "ann");

        assertThat(Stream.of("SELECT 2", "SET a 1", "SELECT 1").map(connection::call))
                .containsOnly("+OK");
        assertThat(connection.call("SET a 1")).startsWith("-NOPERM");
    }

    @Test
    void anAdministratorSeesAllUsersButNoHashes() {
        assertThat(call(RULES, "root", "ACL USERS")).isEqualTo("*3 ann idle root");
        assertThat(call(RULES, "root", "ACL LIST"))
                .contains("user ann on ~app/* %R~a\\*\\x20b\\x0a* db=0 resetchannels &app/* &a\\*\\x20b\\x0a* +@all -")
                .endsWith("user idle on resetchannels -@all user root on ~* resetchannels &* +@all")
                .doesNotContain(HASH);
        assertThat(call(RULES, "root", "ACL GETUSER root"))
                .isEqualTo(
                        "*16 flags *1 on passwords *0 commands +@all keys ~* channels &* selectors *0 roles *1 admin databases alldbs");
        assertThat(call(RULES, "root", "ACL GETUSER default")).isEqualTo("$-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"USERS", "LIST", "GETUSER root", "GETUSER nobody", "DRYRUN root GET a"})
    void otherUsersSeeOnlyThemselves(String subcommand) {
        assertThat(call(RULES, "ann", "ACL " + subcommand)).startsWith("-NOPERM");
        assertThat(call(RULES, "ann", "ACL GETUSER ann")).endsWith("roles *1 app databases db=0");
        assertThat(call(RULES, "", "ACL " + subcommand)).startsWith("-NOAUTH");
    }

    @Test
    void theDefaultUserNeedsNoPasswordUnlessAuthenticationIsRequired() {
        assertThat(call(AccessRules.NONE, "", "ACL LIST"))
                .isEqualTo("*1 user default on nopass ~* resetchannels &* +@all");
        assertThat(call(RULES.with(Security.OPTIONAL), "", "ACL USERS")).isEqualTo("*4 ann default idle root");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ACL LIST",
                "ACL USERS",
                "CLIENT KILL ID 9",
                "CLIENT LIST",
                "COMMANDLOG LEN slow",
                "CONFIG RESETSTAT",
                "CONFIG REWRITE",
                "CONFIG SET timeout 0",
                "FLUSHDB",
                "FUNCTION DELETE a",
                "FUNCTION DUMP",
                "FUNCTION FLUSH",
                "FUNCTION LOAD a",
                "FUNCTION RESTORE a",
                "LATENCY LATEST",
                "MONITOR",
                "SCRIPT FLUSH",
                "SHUTDOWN",
                "SLOWLOG LEN"
            })
    void theListedExceptionsAreTheCommandsThatAreRefused(String line) {
        String[] words = line.toLowerCase(Locale.ROOT).split(" ", -1);
        String rule = " -" + words[0] + (words.length > 1 ? "(\\|" + words[1] + ")? " : " ");
        for (String grant : List.of("read:a", "read:", "write:", "write-db:0", "read-functions", "monitor", "admin")) {
            AccessRules rules = RULES.withRole("app", grants(Stream.of(grant)));
            boolean isListed = call(rules, "ann", "ACL GETUSER ann").matches(".*" + rule + ".*");
            assertThat(call(rules, "ann", line).startsWith("-NOPERM")).as(grant).isEqualTo(isListed);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET other                                  | -NOPERM No permissions to access a key
            PUBLISH other v                            | -NOPERM No permissions to access a channel
            SUBSCRIBE other                            | -NOPERM No permissions to access a channel
            SLOWLOG LEN                                | -NOPERM User ann has no permissions to run the 'slowlog
            """)
    void aDenialNamesItsCause(String command, String reply) {
        assertThat(call(RULES, "ann", command)).startsWith(reply);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DRYRUN ann SET app/1 v      | +OK
            DRYRUN ann MSET app/1 v b v | User ann has no permissions to access the 'b' key
            DRYRUN ann PUBLISH other v  | User ann has no permissions to access the 'other' channel
            DRYRUN idle EVAL script 0   | User idle has no permissions
            DRYRUN ann FLUSHALL         | -ERR ACL DRYRUN cannot
            DRYRUN ann MOVE app/1 2     | -ERR ACL DRYRUN cannot
            DRYRUN ann GET              | -ERR wrong number of arguments for 'get'
            DRYRUN ann nosuch           | -ERR Command 'nosuch' not found
            DRYRUN nobody GET a         | -ERR User 'nobody' not found
            CAT HyperLogLog             | *3 pfadd pfcount pfmerge
            CAT nosuch                  | -ERR Unknown category 'nosuch'
            GETUSER                     | -ERR wrong number of arguments
            GENPASS 4097                | -ERR ACL GENPASS argument
            SETUSER ann off             | +set ann [off]
            LOG                         | *0
            """)
    void subcommandsReplyAsInRedis(String subcommand, String reply) {
        assertThat(call(RULES, "root", "ACL " + subcommand)).startsWith(reply);
    }

    @Test
    void anyUserMayListCategoriesAndGeneratePasswords() {
        assertThat(call(RULES, "ann", "ACL CAT")).contains(" read ", " sortedset ");
        assertThat(call(RULES, "ann", "ACL GENPASS 9")).matches("[0-9a-f]{3}");
        assertThat(call(RULES, "ann", "ACL GENPASS"))
                .matches("[0-9a-f]{64}")
                .isNotEqualTo(call(RULES, "ann", "ACL GENPASS"));
    }

    @Test
    void aListThatRepeatsALargeRoleIsLimited() {
        AccessRules rules = RULES.withRole(
                "app", grants(IntStream.range(0, 100).mapToObj(number -> "read:" + number + "x".repeat(1_000))));
        for (int user = 0; user < 30; user++) {
            rules = rules.withUser("user" + user, new AccessRules.User("", List.of("app")));
        }
        assertThat(call(rules, "root", "ACL LIST")).startsWith("-ERR").contains("ACL GETUSER");
    }
}
