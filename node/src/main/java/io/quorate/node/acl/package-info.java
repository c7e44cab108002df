/** Redis's ACL rules: their translation to grants, for a configuration and for the commands of {@code ACL}. */
@NullMarked
package io.quorate.node.acl;

import org.jspecify.annotations.NullMarked;
