package io.quorate.core.redis;

import io.quorate.api.Bytes;

/** The keys of a database's pending deliveries (ADR 55). Listings omit them, and clients cannot name them. */
public final class DeliveryKeys {

    public static final Bytes LEASES = Bytes.utf8(".quorate-delivery-leases");
    public static final Bytes ELEMENTS = Bytes.utf8(".quorate-delivery-values");

    private DeliveryKeys() {}

    public static boolean matches(Bytes storedKey) {
        int start = storedKey.length() - LEASES.length();
        if (start <= 0 || storedKey.at(start) != LEASES.at(0)) {
            return false;
        }
        return isReserved(Databases.clientKey(Databases.of(storedKey), storedKey));
    }

    static boolean isReserved(Bytes clientKey) {
        return clientKey.equals(LEASES) || clientKey.equals(ELEMENTS);
    }
}
