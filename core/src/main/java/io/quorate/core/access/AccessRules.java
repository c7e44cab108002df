package io.quorate.core.access;

import io.quorate.api.Limits;
import io.quorate.core.access.Grant.Kind;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Users, what they may do, and how they show who they are. Secrets are kept as hashes alone.
 *
 * @param version grows with every change; 0 before the first
 * @param roles by name what each allows
 * @param users by name
 * @param tokens by id
 */
public record AccessRules(
        long version,
        Security security,
        SortedMap<String, List<Grant>> roles,
        SortedMap<String, User> users,
        SortedMap<String, Token> tokens) {
    /** The role that there is from the beginning. It allows everything. */
    public static final String ADMIN = "admin";

    /** What it allows, and what everybody may do who need not sign in. */
    public static final List<Grant> ALL_GRANTS =
            List.of(new Grant(Kind.WRITE, ""), new Grant(Kind.MONITOR, ""), new Grant(Kind.ADMIN, ""));

    /** The rules of a cluster for which nobody has made any. */
    public static final AccessRules NONE = new AccessRules(
            0, Security.OFF, new TreeMap<>(Map.of(ADMIN, ALL_GRANTS)), new TreeMap<>(), new TreeMap<>());

    /**
     * What a process of a cluster with security goes by until it hears the rules: nobody may do anything. No cluster has
     * this version, so they are always told.
     */
    public static final AccessRules UNKNOWN =
            new AccessRules(Long.MAX_VALUE, Security.REQUIRED, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

    /** The most roles, the most users and the most tokens. */
    public static final int MAX_ENTRIES = 1_000;

    /** The most grants of a role, and the most roles of a user. */
    public static final int MAX_LIST_LENGTH = 100;

    /** The most characters of all grants and of all users' roles: every worker gets them in one answer. */
    public static final int MAX_CHARS = 1 << 18;

    /** The most pages on which a user is signed in; one more ends the oldest. */
    public static final int MAX_WEB_SESSIONS = 8;

    /** How the ids of tokens begin that the page got when somebody signed in. */
    private static final String WEB_SESSION_PREFIX = "page-";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");

    public AccessRules {
        roles = Collections.unmodifiableSortedMap(new TreeMap<>(roles));
        users = Collections.unmodifiableSortedMap(new TreeMap<>(users));
        tokens = Collections.unmodifiableSortedMap(new TreeMap<>(tokens));
    }

    /**
     * Somebody who may sign in.
     *
     * @param password its hash; empty for a user without one
     */
    public record User(String password, List<String> roles) {
        public User {
            roles = List.copyOf(roles);
        }

        /** Keeps the hash out of logs. */
        @Override
        public String toString() {
            return "User" + roles;
        }
    }

    /**
     * What a program or a page shows in place of a password.
     *
     * @param hash of the token
     * @param endsMillis when it ends, in milliseconds since 1970
     */
    public record Token(String user, String hash, long endsMillis) {
        /** Keeps the hash out of logs. */
        @Override
        public String toString() {
            return "Token of " + user;
        }
    }

    /** Whether a user, a role or a token can have that name. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    public AccessRules with(Security other) {
        return rules(other, roles, users, tokens);
    }

    /** The same without what shows who somebody is, for those who need not know it. */
    public AccessRules withoutSecrets() {
        return rules(security, roles, new TreeMap<>(), new TreeMap<>());
    }

    /** Adds the role or replaces it. */
    public AccessRules withRole(String name, List<Grant> grants) {
        SortedMap<String, List<Grant>> updated = new TreeMap<>(roles);
        updated.put(name, List.copyOf(grants));
        return rules(security, updated, users, tokens);
    }

    public AccessRules withoutRole(String name) {
        SortedMap<String, List<Grant>> updated = new TreeMap<>(roles);
        updated.remove(name);
        return rules(security, updated, users, tokens);
    }

    /** Adds the user or replaces it. Another password signs the user out of all pages. */
    public AccessRules withUser(String name, User user) {
        SortedMap<String, User> updated = new TreeMap<>(users);
        User before = updated.put(name, user);
        SortedMap<String, Token> remaining = new TreeMap<>(tokens);
        if (before != null && !before.password().equals(user.password())) {
            remaining.keySet().removeAll(webSessionsOf(name));
        }
        return rules(security, roles, updated, remaining);
    }

    /**
     * Adds the roles and users of other rules that these lack. Those that exist stay as they are, so nobody is locked out
     * and no grant that was withdrawn from a role returns.
     */
    public AccessRules withUsersOf(AccessRules other) {
        SortedMap<String, List<Grant>> allRoles = new TreeMap<>(other.roles);
        allRoles.putAll(roles);
        SortedMap<String, User> allUsers = new TreeMap<>(other.users);
        allUsers.putAll(users);
        return rules(security, allRoles, allUsers, tokens);
    }

    /** Removes the user with all their tokens. */
    public AccessRules withoutUser(String name) {
        SortedMap<String, User> updated = new TreeMap<>(users);
        updated.remove(name);
        SortedMap<String, Token> remaining = new TreeMap<>(tokens);
        remaining.values().removeIf(token -> token.user().equals(name));
        return rules(security, roles, updated, remaining);
    }

    /** Adds the token, and leaves those out that have ended. */
    public AccessRules withToken(String id, Token token, long nowMillis) {
        SortedMap<String, Token> updated = new TreeMap<>(tokens);
        updated.values().removeIf(each -> each.endsMillis() <= nowMillis);
        updated.put(id, token);
        return rules(security, roles, users, updated);
    }

    /** Adds a token for the page. */
    public AccessRules withWebSession(String id, Token token, long nowMillis) {
        AccessRules updated = this;
        List<String> sessions = webSessionsOf(token.user());
        if (sessions.size() >= MAX_WEB_SESSIONS) {
            updated = withoutToken(sessions.getFirst());
        }
        return updated.withToken(WEB_SESSION_PREFIX + id, token, nowMillis);
    }

    /** Ends the page's token with that hash. */
    public AccessRules withoutWebSession(String hash) {
        SortedMap<String, Token> updated = new TreeMap<>(tokens);
        updated.entrySet()
                .removeIf(each -> each.getKey().startsWith(WEB_SESSION_PREFIX)
                        && each.getValue().hash().equals(hash));
        return rules(security, roles, users, updated);
    }

    /** The ids of the tokens that pages have for the user, the one that ends first before the others. */
    private List<String> webSessionsOf(String user) {
        return tokens.entrySet().stream()
                .filter(each -> each.getKey().startsWith(WEB_SESSION_PREFIX)
                        && each.getValue().user().equals(user))
                .sorted(Comparator.comparingLong(each -> each.getValue().endsMillis()))
                .map(Map.Entry::getKey)
                .toList();
    }

    public AccessRules withoutToken(String id) {
        SortedMap<String, Token> updated = new TreeMap<>(tokens);
        updated.remove(id);
        return rules(security, roles, users, updated);
    }

    private AccessRules rules(
            Security otherSecurity,
            SortedMap<String, List<Grant>> otherRoles,
            SortedMap<String, User> otherUsers,
            SortedMap<String, Token> otherTokens) {
        return new AccessRules(version, otherSecurity, otherRoles, otherUsers, otherTokens);
    }

    /** These rules as the ones that follow others. */
    public AccessRules succeeding(AccessRules updated) {
        return new AccessRules(updated.version + 1, security, roles, users, tokens);
    }

    /** Why a cluster cannot have these rules, in one line; empty when it can. */
    public Optional<String> problem() {
        if (roles.size() > MAX_ENTRIES || users.size() > MAX_ENTRIES || tokens.size() > MAX_ENTRIES) {
            return Optional.of("there are at most " + MAX_ENTRIES + " roles, users and tokens: delete some first");
        }
        if (roles.values().stream().flatMap(List::stream).anyMatch(Grant::isTooLong)) {
            return Optional.of(
                    "no key is as long as what a grant names: it has at most " + Limits.MAX_KEY_BYTES + " bytes");
        }
        if (chars() > MAX_CHARS) {
            return Optional.of("all roles and all that users have of them come to more than " + MAX_CHARS
                    + " characters: use fewer or shorter ones");
        }
        for (Map.Entry<String, User> user : users.entrySet()) {
            for (String role : user.getValue().roles()) {
                if (!roles.containsKey(role)) {
                    return Optional.of("there is no role " + role + ", which " + user.getKey() + " has or is to have");
                }
            }
        }
        return security == Security.REQUIRED && !hasAdministrator()
                ? Optional.of("nobody could run the cluster any more: it needs a user with a password and a role that"
                        + " allows admin")
                : Optional.empty();
    }

    /** Whether somebody can sign in with a password who may do everything that the cluster needs. */
    public boolean hasAdministrator() {
        return users.values().stream().anyMatch(this::isAdministrator);
    }

    private long chars() {
        long ofRoles = roles.values().stream()
                .flatMap(List::stream)
                .mapToLong(grant -> grant.text().length())
                .sum();
        return ofRoles
                + users.values().stream()
                        .flatMap(user -> user.roles().stream())
                        .mapToLong(String::length)
                        .sum();
    }

    private boolean isAdministrator(User user) {
        return !user.password().isEmpty() && permissions(user).admin();
    }

    Permissions permissions(User user) {
        return new Permissions(grants(user));
    }

    /** All that the roles of a user allow. */
    public List<Grant> grants(User user) {
        return user.roles().stream()
                .flatMap(role -> roles.getOrDefault(role, List.of()).stream())
                .distinct()
                .toList();
    }
}
