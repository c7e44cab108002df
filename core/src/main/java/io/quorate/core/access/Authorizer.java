package io.quorate.core.access;

import io.quorate.core.access.AccessRules.User;
import java.util.Map;
import java.util.TreeMap;

/** Resolves the permissions of callers under the current access rules. Not thread-safe. */
public final class Authorizer {
    private final Map<String, Permissions> permissionsByUser = new TreeMap<>();
    private AccessRules rules = AccessRules.NONE;

    public AccessRules rules() {
        return rules;
    }

    /** Replaces the rules. The change applies immediately, including to callers that are already authenticated. */
    public void update(AccessRules next) {
        if (!next.equals(rules)) {
            rules = next;
            permissionsByUser.clear();
        }
    }

    /** @param nowMillis the wall-clock time against which token expiry is checked */
    public Permissions permissionsOf(Caller caller, long nowMillis) {
        if (rules.security() == Security.OFF || (rules.security() == Security.OPTIONAL && caller.isAnonymous())) {
            return Permissions.ALL;
        }
        if (caller.user().equals(Caller.SNAPSHOT.user())) {
            return Permissions.READ_ALL;
        }
        String name = caller.isAnonymous() && rules.hasOpenDefaultUser() ? AccessRules.DEFAULT_USER : caller.user();
        User user = rules.users().get(name);
        return user == null || !hasValidCredential(caller, user, nowMillis)
                ? Permissions.NONE
                : permissionsByUser.computeIfAbsent(name, _ -> rules.permissions(user));
    }

    /** Whether the caller's user and credential still exist. An anonymous caller has neither. */
    public boolean isAuthenticated(Caller caller, long nowMillis) {
        User user = rules.users().get(caller.user());
        return user != null && hasValidCredential(caller, user, nowMillis);
    }

    /** Whether the password or token with which the caller authenticated is still valid. */
    private boolean hasValidCredential(Caller caller, User user, long nowMillis) {
        if (user.disabled()) {
            return false;
        }
        return caller.credentialHash().isEmpty()
                || user.hasPassword(caller.credentialHash())
                || rules.tokens().values().stream()
                        .anyMatch(token -> token.hash().equals(caller.credentialHash())
                                && token.user().equals(caller.user())
                                && token.endsMillis() > nowMillis);
    }
}
