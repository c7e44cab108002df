package io.quorate.core.access;

import io.quorate.core.access.Grant.Kind;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The users, roles and tokens of a cluster. Passwords and tokens are stored only as hashes.
 *
 * @param version increases with every change; 0 before the first
 * @param roles the grants of each role, by role name
 * @param users by name
 * @param tokens by ID
 */
public record AccessRules(
        long version,
        Security security,
        SortedMap<String, List<Grant>> roles,
        SortedMap<String, User> users,
        SortedMap<String, Token> tokens) {
    /** The built-in role, which has all grants. */
    public static final String ADMIN = "admin";

    /** The user implied by a Redis {@code AUTH} with only a password. */
    public static final String DEFAULT_USER = "default";

    /** The grants of the admin role, and of anonymous callers unless authentication is required. */
    public static final List<Grant> ALL_GRANTS =
            List.of(new Grant(Kind.WRITE, ""), new Grant(Kind.MONITOR, ""), new Grant(Kind.ADMIN, ""));

    /** The initial rules: security is off. */
    public static final AccessRules NONE = new AccessRules(
            0, Security.OFF, new TreeMap<>(Map.of(ADMIN, ALL_GRANTS)), new TreeMap<>(), new TreeMap<>());

    /**
     * Denies everything. A node of a secured cluster uses these rules until it receives the real ones. No cluster has
     * this version, so the controller always sends its rules.
     */
    public static final AccessRules UNKNOWN =
            new AccessRules(Long.MAX_VALUE, Security.REQUIRED, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

    /** The maximum number of roles, of users and of tokens. */
    public static final int MAX_ENTRIES = 1_000;

    /** The maximum number of grants in a role, and of roles of a user. */
    public static final int MAX_LIST_LENGTH = 100;

    /** The maximum total length of all grants and role assignments, which must fit into one heartbeat response. */
    public static final int MAX_CHARS = 1 << 18;

    /** The maximum number of web UI sessions per user. A further login evicts the oldest session. */
    public static final int MAX_WEB_SESSIONS = 8;

    /** The ID prefix of the tokens that are issued for web UI logins. */
    private static final String WEB_SESSION_PREFIX = "page-";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,127}");

    public AccessRules {
        roles = Collections.unmodifiableSortedMap(new TreeMap<>(roles));
        users = Collections.unmodifiableSortedMap(new TreeMap<>(users));
        tokens = Collections.unmodifiableSortedMap(new TreeMap<>(tokens));
    }

    /**
     * @param password the password hash; empty if the user has no password
     * @param oldPassword the hash of the previous password, which stays valid during a rotation; otherwise empty. A
     *     {@linkplain Declarations declared} user may have several, separated by spaces.
     */
    public record User(String password, String oldPassword, List<String> roles) {
        public static final User NEW = new User("", List.of());

        /** Stands in place of the hash if every password is accepted. */
        public static final String ANY_PASSWORD = "nopass";

        /** Stands in place of the current hash while the user is disabled. All its hashes then count as old ones. */
        private static final String DISABLED = "off";

        /** Begins a password that {@code ACL SETUSER} has set. As in Redis, its SHA-256 digest follows. */
        public static final String DIGEST = "#";

        public User {
            roles = List.copyOf(roles);
        }

        public User(String password, List<String> roles) {
            this(password, "", roles);
        }

        public static User of(boolean isEnabled, List<String> hashes, List<String> roles) {
            List<String> all = Stream.concat(Stream.of(DISABLED).filter(_ -> !isEnabled), hashes.stream())
                    .toList();
            return all.isEmpty()
                    ? new User("", roles)
                    : new User(all.getFirst(), String.join(" ", all.subList(1, all.size())), roles);
        }

        public boolean disabled() {
            return password.equals(DISABLED);
        }

        /** Returns the hashes of the passwords, the current one first, whether or not the user is disabled. */
        public List<String> hashes() {
            return Stream.concat(Stream.of(password), Stream.of(oldPassword.split(" ")))
                    .filter(hash -> !hash.isEmpty() && !hash.equals(DISABLED))
                    .toList();
        }

        /** Returns the hashes of the valid passwords, the current one first. */
        public List<String> passwords() {
            return disabled() ? List.of() : hashes();
        }

        public boolean hasPassword(String hash) {
            return !hash.isEmpty()
                    && !disabled()
                    && (hash.equals(password) || (!oldPassword.isEmpty() && hashes().contains(hash)));
        }

        public boolean acceptsAnyPassword() {
            return password.equals(ANY_PASSWORD);
        }

        /** @param retainCurrent whether the current password becomes the old one; otherwise only the new one is valid */
        public User withPassword(String hash, boolean retainCurrent) {
            if (disabled()) {
                return new User(DISABLED, hash, roles);
            }
            return retainCurrent && hash.equals(password) ? this : new User(hash, retainCurrent ? password : "", roles);
        }

        public User withoutOldPassword() {
            return new User(password, roles);
        }

        public User withRoles(List<String> others) {
            return new User(password, oldPassword, others);
        }

        /** Keeps the hash out of logs. */
        @Override
        public String toString() {
            return "User" + roles;
        }
    }

    /**
     * A bearer token.
     *
     * @param endsMillis the expiry time, in milliseconds since the Unix epoch
     */
    public record Token(String user, String hash, long endsMillis) {
        /** Keeps the hash out of logs. */
        @Override
        public String toString() {
            return "Token of " + user;
        }
    }

    /** Whether the text is a valid name for a user, role or token. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    public AccessRules with(Security other) {
        return new AccessRules(version, other, roles, users, tokens);
    }

    /** Returns these rules without users and tokens, for nodes that must not receive credentials. */
    public AccessRules withoutSecrets() {
        return new AccessRules(version, security, roles, new TreeMap<>(), new TreeMap<>());
    }

    /** Returns these rules without their version and the temporary credentials: tokens and old passwords. */
    public AccessRules forBackup() {
        SortedMap<String, User> current = new TreeMap<>(users);
        current.replaceAll((_, user) -> user.withoutOldPassword());
        return new AccessRules(0, security, roles, current, new TreeMap<>());
    }

    /** Adds or replaces a role. */
    public AccessRules withRole(String name, List<Grant> grants) {
        SortedMap<String, List<Grant>> updated = new TreeMap<>(roles);
        updated.put(name, List.copyOf(grants));
        return new AccessRules(version, security, updated, users, tokens);
    }

    public AccessRules withoutRole(String name) {
        SortedMap<String, List<Grant>> updated = new TreeMap<>(roles);
        updated.remove(name);
        return new AccessRules(version, security, updated, users, tokens);
    }

    /** Adds or replaces a user. The user's web UI sessions end if a password ceases to be valid. */
    public AccessRules withUser(String name, User user) {
        SortedMap<String, User> updated = new TreeMap<>(users);
        User before = updated.put(name, user);
        SortedMap<String, Token> remaining = new TreeMap<>(tokens);
        if (before != null && !user.passwords().containsAll(before.passwords())) {
            remaining.keySet().removeAll(webSessionsOf(name));
        }
        return new AccessRules(version, security, roles, updated, remaining);
    }

    /**
     * Adds the roles and users of {@code other} that are missing here. Existing ones are unchanged, so no user is
     * locked out and no revoked grant returns.
     */
    public AccessRules withUsersOf(AccessRules other) {
        SortedMap<String, List<Grant>> allRoles = new TreeMap<>(other.roles);
        allRoles.putAll(roles);
        SortedMap<String, User> allUsers = new TreeMap<>(other.users);
        allUsers.putAll(users);
        return new AccessRules(version, security, allRoles, allUsers, tokens);
    }

    /** Removes a user with its tokens, and its declared role unless another user has that. */
    public AccessRules withoutUser(String name) {
        SortedMap<String, User> updated = new TreeMap<>(users);
        updated.remove(name);
        SortedMap<String, Token> remaining = new TreeMap<>(tokens);
        remaining.values().removeIf(token -> token.user().equals(name));
        AccessRules without = new AccessRules(version, security, roles, updated, remaining);
        String own = Declarations.roleOf(name);
        return updated.values().stream().anyMatch(user -> user.roles().contains(own))
                ? without
                : without.withoutRole(own);
    }

    /** Adds a token and removes expired ones. */
    public AccessRules withToken(String id, Token token, long nowMillis) {
        SortedMap<String, Token> updated = new TreeMap<>(tokens);
        updated.values().removeIf(each -> each.endsMillis() <= nowMillis);
        updated.put(id, token);
        return new AccessRules(version, security, roles, users, updated);
    }

    public AccessRules withWebSession(String id, Token token, long nowMillis) {
        AccessRules updated = this;
        List<String> sessions = webSessionsOf(token.user());
        if (sessions.size() >= MAX_WEB_SESSIONS) {
            updated = withoutToken(sessions.getFirst());
        }
        return updated.withToken(WEB_SESSION_PREFIX + id, token, nowMillis);
    }

    public AccessRules withoutWebSession(String hash) {
        return withoutTokens(
                (id, token) -> id.startsWith(WEB_SESSION_PREFIX) && token.hash().equals(hash));
    }

    /** Returns the token IDs of the user's web UI sessions, in order of expiry. */
    private List<String> webSessionsOf(String user) {
        return tokens.entrySet().stream()
                .filter(each -> each.getKey().startsWith(WEB_SESSION_PREFIX)
                        && each.getValue().user().equals(user))
                .sorted(Comparator.comparingLong(each -> each.getValue().endsMillis()))
                .map(Map.Entry::getKey)
                .toList();
    }

    public AccessRules withoutToken(String id) {
        return withoutTokens((each, _) -> each.equals(id));
    }

    private AccessRules withoutTokens(BiPredicate<String, Token> selected) {
        SortedMap<String, Token> updated = new TreeMap<>(tokens);
        updated.entrySet().removeIf(each -> selected.test(each.getKey(), each.getValue()));
        return new AccessRules(version, security, roles, users, updated);
    }

    /** Returns these rules with the next version after {@code previous}. */
    public AccessRules succeeding(AccessRules previous) {
        return new AccessRules(previous.version + 1, security, roles, users, tokens);
    }

    /** Returns why these rules are invalid, or empty if they are valid. */
    public Optional<String> problem() {
        if (roles.size() > MAX_ENTRIES || users.size() > MAX_ENTRIES || tokens.size() > MAX_ENTRIES) {
            return Optional.of("the limit of " + MAX_ENTRIES + " roles, users or tokens is reached: delete some first");
        }
        if (roles.values().stream().flatMap(List::stream).anyMatch(Grant::exceedsLimit)) {
            return Optional.of(
                    "a grant exceeds " + Grant.MAX_PREFIX_BYTES + " bytes: use a shorter prefix, or fewer rules");
        }
        if (chars() > MAX_CHARS) {
            return Optional.of("grants and role assignments exceed " + MAX_CHARS
                    + " characters in total: use fewer or shorter ones");
        }
        for (Map.Entry<String, User> user : users.entrySet()) {
            for (String role : user.getValue().roles()) {
                if (!roles.containsKey(role)) {
                    return Optional.of(
                            "role '%s' of user '%s' would not exist: create it with 'quorate role set %1$s ...', or remove it from the user"
                                    .formatted(role, user.getKey()));
                }
            }
        }
        return security == Security.REQUIRED && !hasAdministrator() && !Declarations.omitAdministrator(this)
                ? Optional.of("no administrator would remain: at least one user needs a password and a role with the"
                        + " admin grant")
                : Optional.empty();
    }

    /** Whether the caller authenticated with what is now its user's old password. */
    public boolean usesOldPassword(Caller caller) {
        User user = users.getOrDefault(caller.user(), User.NEW);
        return user.hasPassword(caller.credentialHash()) && !user.password().equals(caller.credentialHash());
    }

    /** Whether anonymous callers act as the user {@code default}, as in Redis, if authentication is required. */
    public boolean hasOpenDefaultUser() {
        return users.getOrDefault(DEFAULT_USER, User.NEW).acceptsAnyPassword();
    }

    /** Whether a caller may do anything without authenticating. */
    public boolean allowsAnonymous() {
        return security != Security.REQUIRED || hasOpenDefaultUser();
    }

    /**
     * Whether {@code ACL SETUSER} has changed a user, or a Redis grant has {@link PatternRules} or the category {@code fast} or
     * {@code slow}.
     */
    public boolean needsLevel8() {
        return roles.values().stream().flatMap(List::stream).anyMatch(grant -> grant.kind() == Kind.ACL)
                || users.values().stream()
                        .anyMatch(user -> user.disabled()
                                || user.hashes().stream().anyMatch(hash -> hash.startsWith(User.DIGEST)))
                || roles.values().stream()
                        .flatMap(grants -> new Permissions(grants).redisRules().stream())
                        .anyMatch(RedisRules::needsLevel8);
    }

    /** Whether some user has both a password and the admin grant. */
    public boolean hasAdministrator() {
        return users.values().stream().anyMatch(this::isAdministrator);
    }

    private long chars() {
        long grantChars = roles.values().stream()
                .flatMap(List::stream)
                .mapToLong(grant -> grant.text().length())
                .sum();
        return grantChars
                + users.values().stream()
                        .flatMap(user -> user.roles().stream())
                        .mapToLong(String::length)
                        .sum();
    }

    private boolean isAdministrator(User user) {
        return !user.passwords().isEmpty() && permissions(user).canAdminister();
    }

    /** Returns what the user's roles allow, even if it is disabled. */
    public Permissions permissions(User user) {
        return new Permissions(grants(user));
    }

    /** Returns the grants of all of the user's roles. */
    public List<Grant> grants(User user) {
        return user.roles().stream()
                .flatMap(role -> roles.getOrDefault(role, List.of()).stream())
                .filter(grant -> grant.kind() != Kind.ACL)
                .distinct()
                .toList();
    }
}
