package io.quorate.core.cluster;

/** A zone such as {@code eu/rack-1} lies in the region before its first slash. */
public final class Zones {
    private Zones() {}

    /** Empty for a zone that names none. */
    public static String region(String zone) {
        return zone.substring(0, Math.max(0, zone.indexOf('/')));
    }

    /** Whether the zone is that zone, or lies in that region. */
    public static boolean isIn(String zone, String zoneOrRegion) {
        return zone.equals(zoneOrRegion) || zone.startsWith(zoneOrRegion + "/");
    }
}
