package io.quorate.core.access;

import io.quorate.core.access.AccessRules.User;
import java.util.Map;
import java.util.TreeMap;

/** What callers may do by the rules of the moment. Not thread-safe. */
public final class Authorizer {
    private final Map<String, Permissions> permissionsByUser = new TreeMap<>();
    private AccessRules rules = AccessRules.NONE;

    public AccessRules rules() {
        return rules;
    }

    /** Takes over other rules; they count at once, also for those who have signed in. */
    public void update(AccessRules next) {
        if (!next.equals(rules)) {
            rules = next;
            permissionsByUser.clear();
        }
    }

    /** @param nowMillis since 1970, for tokens that end */
    public Permissions permissionsOf(Caller caller, long nowMillis) {
        if (rules.security() == Security.OFF || (rules.security() == Security.OPTIONAL && caller.isAnonymous())) {
            return Permissions.ALL;
        }
        User user = rules.users().get(caller.user());
        return user == null || !hasValidCredential(caller, user, nowMillis)
                ? Permissions.NONE
                : permissionsByUser.computeIfAbsent(caller.user(), _ -> rules.permissions(user));
    }

    /** Whether the user still has what was shown when they signed in. */
    private boolean hasValidCredential(Caller caller, User user, long nowMillis) {
        return caller.credentialHash().isEmpty()
                || caller.credentialHash().equals(user.password())
                || rules.tokens().values().stream()
                        .anyMatch(token -> token.hash().equals(caller.credentialHash())
                                && token.user().equals(caller.user())
                                && token.endsMillis() > nowMillis);
    }
}
