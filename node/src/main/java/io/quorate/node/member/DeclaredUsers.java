package io.quorate.node.member;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Declarations;
import io.quorate.core.controller.state.DeclarationV1;
import io.quorate.core.key.Numbering;
import io.quorate.node.access.DeclaredUser;
import io.quorate.node.access.NodeAccess;
import io.quorate.node.directory.NodeState;
import io.quorate.node.directory.NodeState.Section;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the password and the users of a node's configuration into the cluster's access rules, and then lets clients in.
 *
 * <p>The nodes of a cluster may disagree, for example while they are restarted one by one with a new password. So a node
 * changes a user only if its own configuration of that user has changed since its last start, which its {@link NodeState}
 * records. A node that merely restarts never brings an old password back.
 */
final class DeclaredUsers {
    private static final Logger LOG = LoggerFactory.getLogger(DeclaredUsers.class);
    private static final long RETRY_MILLIS = 100;
    private static final long POLL_MILLIS = 5;

    /** How long the rules that the controller has committed may take to reach this node. */
    private static final long ARRIVAL_MILLIS = 2_000;

    /** A new cluster refuses changes for a moment, so a refusal is logged only after this many attempts. */
    private static final int QUIET_ATTEMPTS = 30;

    /** Sends a declaration to the active controller. */
    interface Sender {
        /** Returns why it was not accepted. It is accepted only for the rules that have its version. */
        Optional<String> send(AccessRules declaration);
    }

    private final List<DeclaredUser> users;
    private final NodeState state;
    private final Optional<AccessRules> earlier;
    private final NodeAccess access;

    /** The users that an edit of the configuration has not touched, and that may have been changed with ACL since. */
    private Set<String> untouched = Set.of();

    DeclaredUsers(List<DeclaredUser> users, NodeState state, NodeAccess access) {
        this.users = users;
        this.state = state;
        this.access = access;
        this.earlier = state.get(Section.USERS)
                .map(fields ->
                        DeclarationV1.decode(Bytes.wrap(Base64.getDecoder().decode(fields.get("declaration")))));
    }

    /**
     * Blocks until the node is settled, or the thread is interrupted.
     *
     * @param numbering that of the cluster, once the node's worker knows it
     */
    void apply(Supplier<Optional<Numbering>> numbering, Sender sender) throws InterruptedException {
        AccessRules configured = DeclaredUser.declaration(users, earlier.orElse(Declarations.EMPTY));
        boolean hasChanged = earlier.isPresent() && !earlier.get().equals(configured);
        List<DeclaredUser> actual = inCluster(numbering, hasChanged || earlier.isEmpty());
        AccessRules own = actual.equals(users) ? configured : DeclaredUser.declaration(actual, configured);
        Optional<AccessRules> latest = Optional.empty();
        while (latest.isEmpty()) {
            latest = access.awaitNewer(-1, ARRIVAL_MILLIS);
        }
        AccessRules rules = latest.get();
        if (hasChanged && !rules.allowsAnonymous() && rules.hasAdministrator()) {
            untouched = unchanged(earlier.orElseThrow(), configured);
        }
        long comparedVersion = -1;
        for (int attempts = 1; ; attempts++) {
            if (!wanted(rules, own).equals(rules) && comparedVersion != rules.version()) {
                // The cluster may have the same passwords with other salts.
                own = DeclaredUser.declaration(actual, rules.withUsersOf(own));
                comparedVersion = rules.version();
            }
            AccessRules wanted = wanted(rules, own);
            if (wanted.equals(rules) || !overrides(rules, wanted, hasChanged)) {
                AccessRules recorded = actual.equals(users) ? own : DeclaredUser.declaration(users, own);
                finish(rules, recorded, wanted.equals(rules));
                return;
            }
            Optional<String> refusal = sender.send(change(own).succeeding(rules));
            if (refusal.isPresent()
                    && attempts % QUIET_ATTEMPTS == 0
                    && Integer.bitCount(attempts / QUIET_ATTEMPTS) == 1) {
                LOG.warn("Serving no client until the cluster has this node's password and users. {}", refusal.get());
            }
            rules = access.awaitNewer(rules.version(), refusal.isPresent() ? RETRY_MILLIS : ARRIVAL_MILLIS)
                    .orElseThrow();
        }
    }

    /** An unchanged configuration waits only briefly, so that its users can reach a cluster without an active controller. */
    private List<DeclaredUser> inCluster(Supplier<Optional<Numbering>> numbering, boolean isNew)
            throws InterruptedException {
        boolean isNeeded = users.stream().anyMatch(user -> user.grantsIn().isPresent());
        for (long waited = 0; isNeeded && (isNew || waited < ARRIVAL_MILLIS); waited += POLL_MILLIS) {
            Optional<Numbering> known = numbering.get();
            if (known.isPresent()) {
                return users.stream().map(user -> user.in(known.get())).toList();
            }
            Thread.sleep(POLL_MILLIS);
        }
        return users;
    }

    private static Set<String> unchanged(AccessRules before, AccessRules now) {
        return now.users().keySet().stream()
                .filter(name ->
                        Objects.equals(before.users().get(name), now.users().get(name))
                                && Objects.equals(
                                        before.roles().get(Declarations.roleOf(name)),
                                        now.roles().get(Declarations.roleOf(name))))
                .collect(Collectors.toSet());
    }

    private AccessRules change(AccessRules own) {
        AccessRules change = Declarations.replacing(earlier.orElse(Declarations.EMPTY), own);
        for (String name : untouched) {
            change = change.withoutUser(name);
        }
        return change;
    }

    private AccessRules wanted(AccessRules rules, AccessRules own) {
        return Declarations.apply(rules, change(own));
    }

    /**
     * An unchanged configuration never opens a cluster. It applies to one that it closes, that has no declared users yet,
     * or that lacks an administrator.
     */
    private static boolean overrides(AccessRules rules, AccessRules wanted, boolean hasChanged) {
        if (hasChanged || rules.allowsAnonymous() != wanted.allowsAnonymous()) {
            return hasChanged || rules.allowsAnonymous();
        }
        return !Declarations.areIn(rules) || (!rules.hasAdministrator() && wanted.hasAdministrator());
    }

    private void finish(AccessRules rules, AccessRules own, boolean agrees) {
        if (!agrees) {
            LOG.warn("The cluster keeps its password and users, which differ from this node's. A node changes them only"
                    + " when it is restarted with a changed configuration.");
        } else if (declaresDefault(earlier.orElse(own)) && !declaresDefault(own) && !rules.allowsAnonymous()) {
            LOG.warn(
                    "This node no longer has a password, but the cluster keeps it. To open the cluster to everyone, run"
                            + " 'quorate config set security off' with that password.");
        }
        store(own);
        access.settle(rules.version());
    }

    /** Notes what ACL LOAD has read or ACL SAVE has written, so that the next start does not take it for an edit. */
    void reread(List<DeclaredUser> now) {
        Stream<DeclaredUser> password = users.stream()
                .filter(user -> user.name().equals(AccessRules.DEFAULT_USER)
                        && now.stream().noneMatch(other -> other.name().equals(user.name())));
        store(DeclaredUser.declaration(Stream.concat(now.stream(), password).toList(), Declarations.EMPTY));
    }

    private void store(AccessRules own) {
        try {
            state.put(
                    Section.USERS,
                    Map.of(
                            "declaration",
                            Base64.getEncoder()
                                    .encodeToString(DeclarationV1.encode(own).toArray())));
        } catch (IOException e) {
            LOG.warn(
                    "Cannot record the users ({}). The next start will apply this node's password again.",
                    e.toString());
        }
    }

    private static boolean declaresDefault(AccessRules declaration) {
        return declaration.users().containsKey(AccessRules.DEFAULT_USER);
    }
}
