package io.quorate.core.access;

import io.quorate.core.access.AccessRules.User;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The users that the configuration of a node declares, as part of the cluster's access rules.
 *
 * <p>A declared user has a role of its own, whose name the admin API does not accept. A <em>declaration</em> is an
 * instance of {@link AccessRules} with only such users and roles. A role without its user stands for a removal. The
 * commands of {@code ACL} send declarations too, in which a user without its role keeps its grants.
 */
public final class Declarations {
    /** The declaration of a node that declares no user. */
    public static final AccessRules EMPTY =
            new AccessRules(0, Security.OFF, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

    private static final String ROLE_PREFIX = "declared:";

    private Declarations() {}

    /** Adds a user with these password hashes to a declaration. */
    public static AccessRules with(AccessRules declaration, String name, List<String> hashes, List<Grant> grants) {
        return declaration.withRole(roleOf(name), grants).withUser(name, User.of(true, hashes, List.of(roleOf(name))));
    }

    public static String roleOf(String user) {
        return ROLE_PREFIX + user;
    }

    /** Whether Redis's rules alone define the user, who must exist. */
    public static boolean isDeclared(AccessRules rules, String user) {
        return Objects.requireNonNull(rules.users().get(user)).roles().equals(List.of(roleOf(user)));
    }

    /** Returns the selectors that {@code ACL SETUSER} has given a user, the main one first; none if it has not. */
    public static List<String> selectors(AccessRules rules, String user) {
        return rules.roles().getOrDefault(roleOf(user), List.of()).stream()
                .filter(grant ->
                        grant.kind() == Grant.Kind.ACL && rules.users().containsKey(user) && isDeclared(rules, user))
                .map(Grant::prefix)
                .toList();
    }

    /** Adds the removal of a user to a declaration. */
    public static AccessRules removing(AccessRules declaration, String user) {
        return declaration.withRole(roleOf(user), List.of());
    }

    /**
     * Adds the removal of the users that only the earlier declaration has. The user {@code default} stays, so that
     * omitting the password neither opens the cluster nor locks its clients out.
     */
    public static AccessRules replacing(AccessRules earlier, AccessRules declaration) {
        AccessRules result = declaration;
        for (String name : earlier.users().keySet()) {
            if (!name.equals(AccessRules.DEFAULT_USER) && !declaration.users().containsKey(name)) {
                result = removing(result, name);
            }
        }
        return result;
    }

    /**
     * Returns the rules with the declaration applied. Authentication becomes required, but unless the user {@code
     * default} is declared, anonymous callers keep the access that they had.
     */
    public static AccessRules apply(AccessRules rules, AccessRules declaration) {
        AccessRules result = rules;
        if (!declaration.users().isEmpty() && rules.security() != Security.REQUIRED) {
            result = with(result, AccessRules.DEFAULT_USER, List.of(User.ANY_PASSWORD), AccessRules.ALL_GRANTS)
                    .with(Security.REQUIRED);
        }
        return merge(result, declaration);
    }

    /** Returns the rules with the users of a declaration, and with its security mode if that is stricter. */
    public static AccessRules merge(AccessRules rules, AccessRules declaration) {
        AccessRules result = rules.with(Collections.max(List.of(rules.security(), declaration.security())));
        for (Map.Entry<String, List<Grant>> role : declaration.roles().entrySet()) {
            String name = role.getKey().substring(ROLE_PREFIX.length());
            result = declaration.users().containsKey(name)
                    ? result.withRole(role.getKey(), role.getValue())
                    : result.withoutUser(name).withoutRole(role.getKey());
        }
        for (Map.Entry<String, User> user : declaration.users().entrySet()) {
            result = result.withUser(user.getKey(), user.getValue());
        }
        return result;
    }

    public static boolean isDeclaration(AccessRules rules) {
        return rules.roles().keySet().stream().allMatch(Declarations::isDeclared);
    }

    /** Whether a node has declared any of these rules. */
    public static boolean areIn(AccessRules rules) {
        return rules.roles().keySet().stream().anyMatch(Declarations::isDeclared);
    }

    /** Whether users are declared, but no administrator. That locks nobody out, because a restart can declare one. */
    static boolean omitAdministrator(AccessRules rules) {
        return areIn(rules)
                && rules.roles().entrySet().stream()
                        .noneMatch(
                                role -> isDeclared(role.getKey()) && new Permissions(role.getValue()).canAdminister());
    }

    private static boolean isDeclared(String role) {
        return role.startsWith(ROLE_PREFIX);
    }
}
