package io.quorate.server.redis.command;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** All supported commands, by name. */
public final class CommandTable {
    private static final Map<String, CommandSpec> BY_NAME = byName();

    private CommandTable() {}

    private static Map<String, CommandSpec> byName() {
        Map<String, CommandSpec> byName = new TreeMap<>();
        Stream.of(
                        ConnectionCommands.all(),
                        AuthCommands.all(),
                        ClientCommands.all(),
                        ServerCommands.all(),
                        CatalogCommands.all(),
                        StringCommands.all(),
                        SetCommands.all(),
                        NumberCommands.all(),
                        KeyCommands.all(),
                        MultiKeyCommands.all(),
                        ExpiryCommands.all(),
                        ListingCommands.all(),
                        TransactionCommands.all())
                .flatMap(List::stream)
                .forEach(spec -> byName.put(spec.name(), spec));
        return Map.copyOf(byName);
    }

    /** @param name in upper case */
    public static Optional<CommandSpec> find(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }

    public static Collection<CommandSpec> all() {
        return new TreeMap<>(BY_NAME).values();
    }
}
