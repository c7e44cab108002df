package io.quorate.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.Security;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AuditLogTest {
    @TempDir
    private Path directory;

    private List<String> linesAfter(String kind, AuditLog.Scope extent) throws IOException {
        Path file = directory.resolve("audit.log");
        try (AuditLog log = new AuditLog(new AuditFile(file), extent)) {
            for (int path = 0; path < 1_000; path++) {
                log.log(kind, Caller.anonymous("10.0.0.7"), "GET /keys/" + path, "");
            }
            log.log("changed", new Caller("ann", "", "10.0.0.8"), "PUT /admin/users/bob", "200");
        }
        return Files.readAllLines(file);
    }

    @ParameterizedTest
    @EnumSource(names = {"ON", "ALL"})
    void unauthenticatedEventsDoNotDisplaceOthers(AuditLog.Scope extent) throws IOException {
        List<String> lines = linesAfter("refused", extent);

        assertThat(lines)
                .hasSizeBetween(
                        AuditLog.MAX_UNAUTHENTICATED_PER_MINUTE, 2 * AuditLog.MAX_UNAUTHENTICATED_PER_MINUTE + 3);
        assertThat(lines.get(lines.size() - 2)).contains("\"left-out\"");
        assertThat(lines.getLast()).contains("\"user\":\"ann\"", "\"from\":\"10.0.0.8\"", "/admin/users/bob");
    }

    @Test
    void aLongSubjectKeepsItsDatabase() throws IOException {
        Path file = directory.resolve("audit.log");
        try (AuditLog log = new AuditLog(new AuditFile(file), AuditLog.Scope.ON)) {
            log.log("refused", new Caller("ann", "", ""), "write 'a" + "😀".repeat(5_000) + "' in database 255", "");
        }

        assertThat(Files.readString(file))
                .contains("write 'a😀", "😀…😀", "' in database 255")
                .hasSizeLessThan(2_500);
    }

    @Test
    void scopeAllLogsEveryOperation() throws IOException {
        assertThat(linesAfter("asked", AuditLog.Scope.ALL)).hasSize(1_001);
    }

    /** Returns the lines logged for a thousand distinct events in a cluster with the user ann. */
    private List<String> linesAfter(ObjIntConsumer<Authenticator> event) throws IOException {
        Path file = directory.resolve("audit.log");
        try (AuditLog log = new AuditLog(new AuditFile(file), AuditLog.Scope.ON)) {
            // No verification completes, so attempts beyond the queue limit fail immediately.
            Authenticator authenticator =
                    new Authenticator(new PasswordVerifier((_, _, _) -> {}, (_, _) -> {}, () -> 0), log, () -> 0, "");
            authenticator.updateRules(AccessRules.NONE
                    .withUser("ann", new AccessRules.User("", List.of(AccessRules.ADMIN)))
                    .with(Security.REQUIRED));
            for (int number = 0; number < 1_000; number++) {
                event.accept(authenticator, number);
            }
        }
        return Files.readAllLines(file);
    }

    @Test
    void failedAuthenticationsOfAnExistingUserAreRateLimited() throws IOException {
        List<String> lines = linesAfter((authenticator, number) ->
                authenticator.authenticate(new Credentials("ann", "x"), "10.0.0." + number % 2, _ -> {}));

        assertThat(lines)
                .hasSizeBetween(
                        AuditLog.MAX_UNAUTHENTICATED_PER_MINUTE, 2 * AuditLog.MAX_UNAUTHENTICATED_PER_MINUTE + 3);
        assertThat(lines.getFirst()).contains("\"event\":\"sign-in\"", "\"user\":\"ann\"");
        assertThat(lines.getLast()).contains("\"left-out\"");
    }

    @Test
    void aSignInWithTheOldPasswordIsMarked() throws IOException {
        Path file = directory.resolve("audit.log");
        try (AuditLog log = new AuditLog(new AuditFile(file), AuditLog.Scope.ON)) {
            PasswordVerifier.Hasher plain = (password, _, callback) -> callback.accept(Optional.of(password));
            Authenticator authenticator =
                    new Authenticator(new PasswordVerifier(plain, (_, _) -> {}, () -> 0), log, () -> 0, "");
            authenticator.updateRules(AccessRules.NONE
                    .withUser("ann", new AccessRules.User("new", "old", List.of(AccessRules.ADMIN)))
                    .with(Security.REQUIRED));
            authenticator.authenticate(new Credentials("ann", "old"), "10.0.0.1", _ -> {});
            authenticator.authenticate(new Credentials("ann", "new"), "10.0.0.2", _ -> {});
        }

        assertThat(Files.readAllLines(file))
                .map(line -> line.contains("\"what\":\"old password\""))
                .containsExactly(true, false);
    }

    @Test
    void denialsOfRevokedCredentialsAreRateLimited() throws IOException {
        Caller revoked = new Caller("ann", "hash of a deleted token", "10.0.0.7");

        assertThat(linesAfter((authenticator, number) -> authenticator.deny(revoked, "read " + number)))
                .hasSizeBetween(
                        AuditLog.MAX_UNAUTHENTICATED_PER_MINUTE, 2 * AuditLog.MAX_UNAUTHENTICATED_PER_MINUTE + 3);
    }

    @Test
    void theRepetitionsOfAUsersEventAreNotRateLimited() throws IOException {
        Caller ann = Caller.delegated("ann", "10.0.0.7");

        List<String> lines = linesAfter((authenticator, number) -> authenticator.deny(ann, "read " + number / 2));

        assertThat(lines).hasSize(1_000).noneMatch(line -> line.contains("left-out"));
    }

    @Test
    void oneRoleContinuesTheFileThatTheOtherHasClosed() throws IOException {
        Path path = directory.resolve("audit.log");
        AuditFile file = new AuditFile(path);
        try (AuditLog controller = new AuditLog(file, AuditLog.Scope.ON)) {
            try (AuditLog worker = new AuditLog(file, AuditLog.Scope.ON)) {
                controller.log("first", Caller.ANONYMOUS, "", "");
                worker.log("second", Caller.ANONYMOUS, "", "");
            }
            controller.log("third", Caller.ANONYMOUS, "", "");
        }

        assertThat(Files.readString(path)).containsSubsequence("first", "second", "third");
    }
}
