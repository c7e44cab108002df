package io.quorate.http.controller;

import io.quorate.api.Bytes;
import io.quorate.core.access.Grant;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.redis.Databases;
import io.quorate.http.message.ProblemException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Grants such as {@code write-db:0} and {@code read-db:2:app/}, which name a Redis database by its clients' number. */
public final class DatabaseGrants {
    private static final Pattern SYNTAX = Pattern.compile("(read|write)-db:(\\d{1,3})(?::(.*))?", Pattern.DOTALL);

    private DatabaseGrants() {}

    public static boolean matches(String text) {
        return SYNTAX.matcher(text).matches();
    }

    /** Parses any grant. One of these becomes a grant for the database's stored prefix. */
    static Optional<Grant> parse(String text, int redisDatabase) {
        Matcher parts = SYNTAX.matcher(text);
        if (!parts.matches()) {
            return Grant.parse(text);
        }
        int stored = RedisConfig.swapped(Integer.parseInt(parts.group(2)), redisDatabase);
        if (stored == 0 || stored >= Databases.COUNT) {
            throw ProblemException.badRequest("Database " + parts.group(2)
                    + " is sharded or does not exist. For sharded keys, use " + parts.group(1) + ":PREFIX.");
        }
        return Grant.parse(
                parts.group(1) + ":" + Databases.prefix(stored) + Objects.requireNonNullElse(parts.group(3), ""));
    }

    /** Only a cluster with the profile shows grants in this form. */
    static String text(Grant grant, RedisConfig config) {
        int stored = Databases.of(Bytes.utf8(grant.prefix()));
        if (stored == 0 || !config.profile()) {
            return grant.text();
        }
        String rest = grant.prefix().substring(Databases.prefix(stored).length());
        return AdminJson.name(grant.kind()) + "-db:" + config.shown(stored) + (rest.isEmpty() ? "" : ":" + rest);
    }
}
