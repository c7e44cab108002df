package io.quorate.resp;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Authorizer;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.GrantSyntax;
import io.quorate.core.access.Permissions;
import io.quorate.core.access.Security;
import io.quorate.core.key.Numbering;
import io.quorate.core.port.AccessService;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Gives every caller the same permissions. */
record FixedGrants(Permissions permissions) implements AccessService {

    /** @param grants as on the command line, such as {@code read:app/} */
    static FixedGrants of(String... grants) {
        Authorizer access = new Authorizer();
        access.update(AccessRules.NONE
                .withRole(
                        "role",
                        Stream.of(grants)
                                .map(text -> GrantSyntax.parse(text, Numbering.DEFAULT)
                                        .orElseThrow())
                                .toList())
                .withUser("user", new AccessRules.User("", List.of("role")))
                .with(Security.REQUIRED));
        return new FixedGrants(access.permissionsOf(Caller.delegated("user", ""), 0));
    }

    @Override
    public Permissions of(Caller caller) {
        return permissions;
    }

    @Override
    public void authenticate(Credentials credentials, String source, Consumer<AuthResult> callback) {
        OPEN.authenticate(credentials, source, callback);
    }
}
