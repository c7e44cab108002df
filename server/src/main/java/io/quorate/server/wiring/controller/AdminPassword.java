package io.quorate.server.wiring.controller;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Passwords;
import io.quorate.core.port.ControllerService;
import io.quorate.server.text.TextDecoding;
import io.quorate.server.wiring.StartupException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a cluster without an administrator one: the user admin, with the password that the controller was started with.
 * One that was changed since then stays.
 */
final class AdminPassword {
    private static final Logger LOG = LoggerFactory.getLogger(AdminPassword.class);

    private final String password;
    private boolean isDone;

    private AdminPassword(String password) {
        this.password = password;
    }

    static AdminPassword read(Path file) throws StartupException {
        String password;
        try {
            password = TextDecoding.decode(Bytes.wrap(Files.readAllBytes(file))).strip();
        } catch (CharacterCodingException malformed) {
            throw new StartupException(
                    "ADMIN_PASSWORD_FILE, " + file + ", is not valid UTF-8 or UTF-16. Save it as UTF-8.", malformed);
        } catch (IOException unreadable) {
            throw new StartupException(
                    "ADMIN_PASSWORD_FILE cannot be read (" + unreadable + "): put a password there.", unreadable);
        }
        Optional<String> problem = Passwords.problem(password);
        if (problem.isPresent()) {
            throw new StartupException("ADMIN_PASSWORD_FILE, " + file + ", cannot be used. " + problem.get());
        }
        return new AdminPassword(password);
    }

    /** Called now and then while this controller is active: does it once, as soon as it can be decided. */
    void createAdministrator(ControllerService service) {
        if (isDone || service.access().hasAdministrator()) {
            isDone = true;
            return;
        }
        isDone = true;
        service.hash(
                password,
                hash -> service.access(
                        rules -> rules.withRole(
                                        AccessRules.ADMIN,
                                        Objects.requireNonNull(
                                                AccessRules.NONE.roles().get(AccessRules.ADMIN)))
                                .withUser(AccessRules.ADMIN, new User(hash, List.of(AccessRules.ADMIN))),
                        this::completed));
    }

    private void completed(Optional<String> problem) {
        isDone = problem.isEmpty();
        if (isDone) {
            LOG.info("The user {} has the password in ADMIN_PASSWORD_FILE", AccessRules.ADMIN);
        }
    }
}
