package io.quorate.core.controller.state;

import io.quorate.api.Limits;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.Token;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Security;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.WireLimits;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Rules of access within a command, a state or a backup. */
public final class AccessRulesCodec {
    /** The level from which on they are written. */
    static final int LEVEL = 2;

    /** The longest key, after the kind and a colon. */
    private static final int MAX_GRANT_BYTES = Limits.MAX_KEY_BYTES + 16;

    private AccessRulesCodec() {}

    public static void write(ByteWriter out, AccessRules rules) {
        out.nonNegative(rules.version());
        out.u8(code(rules.security()));
        map(
                out,
                rules.roles(),
                (to, grants) -> to.list(
                        grants,
                        AccessRules.MAX_LIST_LENGTH,
                        (each, grant) -> each.text(grant.text(), MAX_GRANT_BYTES)));
        map(out, rules.users(), (to, user) -> {
            name(to, user.password());
            to.list(user.roles(), AccessRules.MAX_LIST_LENGTH, AccessRulesCodec::name);
        });
        map(out, rules.tokens(), (to, token) -> {
            name(to, token.user());
            name(to, token.hash());
            to.nonNegative(token.endsMillis());
        });
    }

    public static AccessRules read(ByteReader in) {
        return new AccessRules(
                in.nonNegative(),
                security(in),
                map(in, from -> from.list(AccessRules.MAX_LIST_LENGTH, 1, AccessRulesCodec::grant)),
                map(
                        in,
                        from -> new User(
                                name(from), from.list(AccessRules.MAX_LIST_LENGTH, 1, AccessRulesCodec::name))),
                map(in, from -> new Token(name(from), name(from), from.nonNegative())));
    }

    private static int code(Security security) {
        return switch (security) {
            case OFF -> 0;
            case OPTIONAL -> 1;
            case REQUIRED -> 2;
        };
    }

    private static Security security(ByteReader in) {
        int code = in.u8();
        return switch (code) {
            case 0 -> Security.OFF;
            case 1 -> Security.OPTIONAL;
            case 2 -> Security.REQUIRED;
            default -> throw in.unknown("kind of security", code);
        };
    }

    private static Grant grant(ByteReader in) {
        return Grant.parse(in.text(MAX_GRANT_BYTES)).orElseThrow(() -> in.malformed("a grant"));
    }

    private static void name(ByteWriter out, String name) {
        out.text(name, WireLimits.MAX_NAME_BYTES);
    }

    private static String name(ByteReader in) {
        return in.text(WireLimits.MAX_NAME_BYTES);
    }

    private static <T> void map(ByteWriter out, SortedMap<String, T> all, BiConsumer<ByteWriter, T> value) {
        out.list(all.entrySet(), AccessRules.MAX_ENTRIES, (to, each) -> {
            name(to, each.getKey());
            value.accept(to, each.getValue());
        });
    }

    private static <T> SortedMap<String, T> map(ByteReader in, Function<ByteReader, T> value) {
        List<Map.Entry<String, T>> all =
                in.list(AccessRules.MAX_ENTRIES, 2, from -> Map.entry(name(from), value.apply(from)));
        SortedMap<String, T> sorted = new TreeMap<>();
        all.forEach(each -> sorted.put(each.getKey(), each.getValue()));
        return sorted;
    }
}
