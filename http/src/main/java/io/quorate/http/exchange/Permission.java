package io.quorate.http.exchange;

import io.quorate.core.access.Permissions;

/** The permission that a path requires. */
public enum Permission {
    NONE,
    /** Any authenticated user; the handler authorizes the individual keys. */
    AUTHENTICATED,
    MONITOR,
    ADMIN,
    /** Only other nodes of the cluster. */
    NODE;

    boolean isGrantedBy(Permissions permissions) {
        if (permissions.isRedisOnly()) {
            return this == NONE || this == NODE;
        }
        return switch (this) {
            case NONE, NODE -> true;
            case AUTHENTICATED -> permissions.allowsAnything();
            case MONITOR -> permissions.monitor();
            case ADMIN -> permissions.admin();
        };
    }
}
