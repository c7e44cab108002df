package io.quorate.node.wiring.worker;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Declarations;
import io.quorate.core.access.Security;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.Reply;
import io.quorate.node.access.DeclaredUser;
import io.quorate.node.access.UserEditor;
import io.quorate.node.wiring.NodeContext;
import io.quorate.resp.execution.UserChanges;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Turns the commands of ACL into edits of the access rules, which an {@link AclRollout} applies. */
record AclEdits(AclRollout rollout, UserEditor editor, NodeContext node, Supplier<Numbering> numbering)
        implements UserChanges {
    @Override
    public void set(String name, List<String> words, Consumer<Reply> callback) {
        rollout.add(
                rules -> edit(rules, editor.set(rules, numbering.get(), name, words), Reply.OK, () -> {}), callback);
    }

    @Override
    public void delete(List<String> names, Consumer<Reply> callback) {
        rollout.add(
                rules -> {
                    List<String> existing = names.stream()
                            .distinct()
                            .filter(name -> rules.users().containsKey(name))
                            .toList();
                    return edit(rules, without(Declarations.EMPTY, existing), new Reply.Int(existing.size()), () -> {});
                },
                callback);
    }

    private static AccessRules without(AccessRules declaration, List<String> names) {
        AccessRules result = declaration;
        for (String name : names) {
            result = Declarations.removing(result, name);
        }
        return result;
    }

    /** The users that have roles stay, and so does {@code default}. */
    @Override
    public void load(Consumer<Reply> callback) {
        rollout.add(
                rules -> {
                    List<DeclaredUser> users = editor.load()
                            .orElseThrow(() ->
                                    new IllegalArgumentException("This Redis instance is not configured to use an ACL"
                                            + " file. The cluster stores the users, and every change is durable"));
                    AccessRules loaded = DeclaredUser.declaration(
                            users.stream().map(user -> user.in(numbering.get())).toList(), rules);
                    List<String> others = rules.users().keySet().stream()
                            .filter(name -> Declarations.isDeclared(rules, name)
                                    && !name.equals(AccessRules.DEFAULT_USER)
                                    && !loaded.users().containsKey(name))
                            .toList();
                    return edit(
                            rules,
                            without(loaded, others),
                            Reply.OK,
                            () -> node.link().usersReread(users));
                },
                callback);
    }

    @Override
    public void save(Consumer<Reply> callback) {
        rollout.add(
                rules -> {
                    editor.save(rules, numbering.get()).ifPresent(node.link()::usersReread);
                    return new AclRollout.Edit(Declarations.EMPTY, Reply.OK, () -> {});
                },
                callback);
    }

    /** Authentication becomes required only if the edit restricts {@code default}, which anonymous clients are. */
    private AclRollout.Edit edit(AccessRules rules, AccessRules declaration, Reply reply, Runnable afterwards) {
        AccessRules edit = declaration;
        AccessRules.User anonymous = edit.users().get(AccessRules.DEFAULT_USER);
        if (anonymous != null && rules.security() != Security.REQUIRED) {
            boolean isOpen =
                    anonymous.acceptsAnyPassword() && edit.grants(anonymous).containsAll(AccessRules.ALL_GRANTS);
            if (!isOpen && node.tls().isEmpty()) {
                throw new IllegalArgumentException(
                        "The user default cannot be restricted, because the ports for other nodes"
                                + " would stay open. Start the node with a password (requirepass or --password) first");
            }
            edit = isOpen ? edit.withoutUser(AccessRules.DEFAULT_USER) : edit.with(Security.REQUIRED);
        }
        AccessRules result = Declarations.merge(rules, edit);
        if (result.security() == Security.REQUIRED
                && !result.hasAdministrator()
                && (rules.security() != Security.REQUIRED || rules.hasAdministrator())) {
            throw new IllegalArgumentException(
                    "No administrator would remain. First create a user with a password and the rules on ~* &* +@all");
        }
        result.problem().ifPresent(problem -> {
            throw new IllegalArgumentException(problem);
        });
        return new AclRollout.Edit(edit, reply, afterwards);
    }
}
