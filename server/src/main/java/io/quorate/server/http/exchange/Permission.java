package io.quorate.server.http.exchange;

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

    boolean isGrantedBy(Permissions rights) {
        return switch (this) {
            case NONE, NODE -> true;
            case AUTHENTICATED -> rights.allowsAnything();
            case MONITOR -> rights.monitor();
            case ADMIN -> rights.admin();
        };
    }
}
