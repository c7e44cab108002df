package io.quorate.server.http.exchange;

import io.quorate.core.access.Permissions;

/** What somebody has to be allowed so that a path answers them. */
public enum Permission {
    /** The path is for everybody. */
    NONE,
    /** The path looks by itself at the keys that are asked for. */
    AUTHENTICATED,
    MONITOR,
    ADMIN,
    /** The path is for other processes of the cluster. */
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
