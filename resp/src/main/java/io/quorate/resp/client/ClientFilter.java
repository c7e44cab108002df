package io.quorate.resp.client;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The filters of CLIENT KILL, all of which a connection must match. */
public final class ClientFilter implements Predicate<ClientState> {
    private static final Set<String> TYPES = Set.of("NORMAL", "MASTER", "PRIMARY", "REPLICA", "SLAVE", "PUBSUB");

    public boolean includesCaller;
    private final Map<String, Predicate<ClientState>> filters = new HashMap<>();

    public ClientFilter(Arguments words) throws CommandException {
        for (int index = 0; index < words.count(); index += 2) {
            String name = index + 1 < words.count() ? words.keyword(index) : "";
            switch (name) {
                case "ID", "ADDR", "LADDR", "USER", "NAME", "DB", "LIB-NAME", "LIB-VER" -> {
                    String field = " " + name.toLowerCase(Locale.ROOT) + "="
                            + words.at(index + 1).asUtf8().orElseThrow(Errors::syntax) + " ";
                    filters.put(name, client -> (" " + client.line()).contains(field));
                }
                case "TYPE" -> {
                    Bytes type = words.at(index + 1);
                    checkType(type);
                    filters.put(name, client -> hasType(client, type));
                }
                case "MAXAGE" -> {
                    long seconds = words.integer(index + 1);
                    filters.put(name, client -> client.ageSeconds() >= seconds);
                }
                case "SKIPME" ->
                    includesCaller = switch (words.keyword(index + 1)) {
                        case "YES" -> false;
                        case "NO" -> true;
                        default -> throw Errors.syntax();
                    };
                default -> throw Errors.syntax();
            }
        }
    }

    public static void checkType(Bytes type) throws CommandException {
        if (!TYPES.contains(Arguments.keyword(type))) {
            throw new CommandException("ERR Unknown client type '" + Errors.abbreviate(type) + "'");
        }
    }

    public static boolean hasType(ClientState client, Bytes type) {
        return Arguments.keyword(type).equals(client.subscriber.isSubscribed() ? "PUBSUB" : "NORMAL");
    }

    @Override
    public boolean test(ClientState client) {
        return filters.values().stream().allMatch(filter -> filter.test(client));
    }
}
