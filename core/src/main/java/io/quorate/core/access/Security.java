package io.quorate.core.access;

/** Whether clients must authenticate. */
public enum Security {
    /** All clients have all permissions. */
    OFF,
    /** Authenticated clients have the permissions of their roles. Anonymous clients have all permissions. */
    OPTIONAL,
    /** Anonymous clients have no permissions. */
    REQUIRED
}
