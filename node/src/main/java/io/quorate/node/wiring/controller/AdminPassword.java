package io.quorate.node.wiring.controller;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Passwords;
import io.quorate.core.access.Security;
import io.quorate.core.port.ControllerService;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.text.TextDecoding;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the user {@code admin} with the password in ADMIN_PASSWORD_FILE if the cluster has no administrator. An
 * existing administrator's password is never overwritten. With REQUIRE_AUTH, it then makes the cluster require authentication.
 */
final class AdminPassword {
    private static final Logger LOG = LoggerFactory.getLogger(AdminPassword.class);

    private final String password;
    private final boolean requiresAuth;
    private boolean isPending;
    private boolean hadAdministrator;

    /** Whether the cluster has required authentication, so that {@code optional} is an administrator's later decision. */
    private boolean wasRequired;

    private String loggedProblem = "";

    AdminPassword(Path file, boolean requiresAuth) throws StartupException {
        this.requiresAuth = requiresAuth;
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
    }

    /** Called on every controller when the rules change. */
    void observe(AccessRules rules) {
        wasRequired |= rules.security() == Security.REQUIRED;
    }

    /** Called periodically on the active controller. Retries until the changes are committed. */
    void advance(ControllerService service) {
        if (isPending) {
            return;
        }
        AccessRules current = service.access();
        hadAdministrator |= current.hasAdministrator();
        if (!hadAdministrator) {
            isPending = true;
            service.hash(
                    password,
                    List.of(),
                    hash -> change(
                            service,
                            rules -> rules.withRole(AccessRules.ADMIN, AccessRules.ALL_GRANTS)
                                    .withUser(AccessRules.ADMIN, new User(hash, List.of(AccessRules.ADMIN))),
                            "Created user admin with the password in ADMIN_PASSWORD_FILE"));
        } else if (requiresAuth
                && (current.security() == Security.OFF || (current.security() == Security.OPTIONAL && !wasRequired))) {
            change(service, rules -> rules.with(Security.REQUIRED), "Set security to required (REQUIRE_AUTH)");
        }
    }

    private void change(ControllerService service, UnaryOperator<AccessRules> change, String done) {
        isPending = true;
        service.access(change, problem -> {
            isPending = false;
            if (problem.isEmpty()) {
                LOG.info(done);
                advance(service);
            } else if (requiresAuth && !problem.get().equals(loggedProblem)) {
                loggedProblem = problem.get();
                LOG.warn("Clients cannot authenticate yet (REQUIRE_AUTH); retrying. {}", loggedProblem);
            }
        });
    }
}
