package io.quorate.node.access;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Declarations;
import io.quorate.core.access.Grant;
import io.quorate.core.key.Numbering;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A user that the configuration of a node defines, as a line of a Redis ACL does.
 *
 * @param digests the SHA-256 digests of its passwords in lowercase hex, as from {@link Secrets#digest}. Without any, the
 *     user is disabled, unless it accepts any password.
 * @param acceptsAnyPassword Redis's {@code nopass}. Anonymous clients act as the user {@code default} if it has this.
 * @param grantsIn present if the grants depend on the numbers of the databases, which the configuration can only assume
 */
public record DeclaredUser(
        String name,
        List<String> digests,
        boolean acceptsAnyPassword,
        List<Grant> grants,
        Optional<Function<Numbering, List<Grant>>> grantsIn) {
    /** The maximum number of passwords of a user. */
    public static final int MAX_PASSWORDS = 8;

    public DeclaredUser {
        digests = digests.stream().distinct().toList();
        grants = List.copyOf(grants);
    }

    public DeclaredUser(String name, List<String> digests, boolean acceptsAnyPassword, List<Grant> grants) {
        this(name, digests, acceptsAnyPassword, grants, Optional.empty());
    }

    /** Returns the user in a cluster with this numbering. */
    public DeclaredUser in(Numbering numbering) {
        return new DeclaredUser(
                name,
                digests,
                acceptsAnyPassword,
                grantsIn.map(rules -> rules.apply(numbering)).orElse(grants),
                grantsIn);
    }

    /** The user {@code default} with full access, as Redis's {@code requirepass} defines it. */
    public static DeclaredUser withPassword(String password) {
        return new DeclaredUser(
                AccessRules.DEFAULT_USER, List.of(Secrets.digest(password)), false, AccessRules.ALL_GRANTS);
    }

    /**
     * Returns the {@linkplain Declarations declaration} of these users. Each password takes tens of milliseconds.
     *
     * @param known its hashes are reused, so that clients with an unchanged password stay connected
     */
    public static AccessRules declaration(List<DeclaredUser> users, AccessRules known) {
        AccessRules declaration = Declarations.EMPTY;
        for (DeclaredUser user : users) {
            List<String> stored =
                    known.users().getOrDefault(user.name, User.NEW).passwords();
            List<String> hashes = user.acceptsAnyPassword
                    ? List.of(User.ANY_PASSWORD)
                    : user.digests.stream()
                            .map(digest -> Secrets.hashOfDigest(digest, stored))
                            .toList();
            declaration = Declarations.with(declaration, user.name, hashes, hashes.isEmpty() ? List.of() : user.grants);
        }
        return declaration;
    }

    /** Whether this is what an open cluster has without any declaration. */
    public boolean isOpenDefault() {
        return name.equals(AccessRules.DEFAULT_USER)
                && acceptsAnyPassword
                && grants.containsAll(AccessRules.ALL_GRANTS);
    }

    /** Keeps the digests out of logs. */
    @Override
    public String toString() {
        return name;
    }
}
