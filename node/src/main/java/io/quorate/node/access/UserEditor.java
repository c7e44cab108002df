package io.quorate.node.access;

import io.quorate.core.access.AccessRules;
import io.quorate.core.key.Numbering;
import java.util.List;
import java.util.Optional;

/**
 * What the commands of {@code ACL} do to a cluster's users. Each edit is a {@linkplain Declarations declaration}. The methods may
 * block, and throw {@link IllegalArgumentException} with a message for the client.
 */
public interface UserEditor {
    AccessRules set(AccessRules rules, Numbering numbering, String name, List<String> words);

    /** Returns the users that the node's configuration declares now; empty if it has no {@code aclfile}. */
    Optional<List<DeclaredUser>> load();

    /** Writes the cluster's users to the {@code aclfile}, if there is one, and returns what {@link #load} then does. */
    Optional<List<DeclaredUser>> save(AccessRules rules, Numbering numbering);
}
