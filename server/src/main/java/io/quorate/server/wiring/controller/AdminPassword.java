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
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the user {@code admin} with the password in ADMIN_PASSWORD_FILE if the cluster has no administrator. An
 * existing administrator's password is never overwritten.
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
                    "Cannot read ADMIN_PASSWORD_FILE (" + unreadable + "). Check the path and its permissions.",
                    unreadable);
        }
        Optional<String> problem = Passwords.problem(password);
        if (problem.isPresent()) {
            throw new StartupException("ADMIN_PASSWORD_FILE, " + file + ", cannot be used. " + problem.get());
        }
        return new AdminPassword(password);
    }

    /** Called periodically on the active controller. Retries until the change is committed. */
    void createAdministrator(ControllerService service) {
        if (isDone || service.access().hasAdministrator()) {
            isDone = true;
            return;
        }
        isDone = true;
        service.hash(
                password,
                List.of(),
                hash -> service.access(
                        rules -> rules.withRole(AccessRules.ADMIN, AccessRules.ALL_GRANTS)
                                .withUser(AccessRules.ADMIN, new User(hash, List.of(AccessRules.ADMIN))),
                        this::completed));
    }

    private void completed(Optional<String> problem) {
        isDone = problem.isEmpty();
        if (isDone) {
            LOG.info("Created user {} with the password in ADMIN_PASSWORD_FILE", AccessRules.ADMIN);
        }
    }
}
