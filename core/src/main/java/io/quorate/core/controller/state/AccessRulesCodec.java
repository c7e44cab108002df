package io.quorate.core.controller.state;

import static io.quorate.core.wire.Codec.enumeration;
import static io.quorate.core.wire.Codec.list;
import static io.quorate.core.wire.Codec.map;
import static io.quorate.core.wire.Codec.record;
import static io.quorate.core.wire.Codecs.LONG;
import static io.quorate.core.wire.Codecs.NAME;
import static io.quorate.core.wire.Codecs.text;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.Token;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Security;
import io.quorate.core.wire.Codec;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The layout of access rules, in controller metadata and in the label of a backup. */
public final class AccessRulesCodec {

    /** The longest prefix, plus room for the kind and a colon. */
    private static final int MAX_GRANT_BYTES = Grant.MAX_PREFIX_BYTES + 16;

    private static final Codec<Security> SECURITY =
            enumeration("security mode", 0, List.of(Security.OFF, Security.OPTIONAL, Security.REQUIRED));
    private static final Codec<Grant> GRANT = text(MAX_GRANT_BYTES)
            .as(
                    Grant::text,
                    text -> Grant.parse(text).orElseThrow(() -> new IllegalArgumentException("invalid grant")));

    /** The hash of an old password may follow that of the current one, after a space. */
    private static final Codec<User> USER = record(f -> {
        String[] hashes = f.field(NAME, user -> (user.password() + " " + user.oldPassword()).strip())
                .split(" ", 2);
        return new User(
                hashes[0],
                hashes.length > 1 ? hashes[1] : "",
                f.field(list(AccessRules.MAX_LIST_LENGTH, NAME), User::roles));
    });

    private static final Codec<Token> TOKEN = record(
            f -> new Token(f.field(NAME, Token::user), f.field(NAME, Token::hash), f.field(LONG, Token::endsMillis)));

    public static final Codec<AccessRules> RULES = record(f -> new AccessRules(
            f.field(LONG, AccessRules::version),
            f.field(SECURITY, AccessRules::security),
            f.field(byName(list(AccessRules.MAX_LIST_LENGTH, GRANT)), AccessRules::roles),
            f.field(byName(USER), AccessRules::users),
            f.field(byName(TOKEN), AccessRules::tokens)));

    private AccessRulesCodec() {}

    private static <T> Codec<SortedMap<String, T>> byName(Codec<T> value) {
        return map(AccessRules.MAX_ENTRIES, NAME, value, TreeMap::new);
    }
}
