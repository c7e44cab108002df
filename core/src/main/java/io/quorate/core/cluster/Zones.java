package io.quorate.core.cluster;

/** Zone names. The part before the first slash is the region: {@code eu/rack-1} is in {@code eu}. */
public final class Zones {
    private Zones() {}

    /** Returns the zone's region, or an empty string if it has none. */
    public static String region(String zone) {
        return zone.substring(0, Math.max(0, zone.indexOf('/')));
    }

    public static boolean isIn(String zone, String zoneOrRegion) {
        return zone.equals(zoneOrRegion) || zone.startsWith(zoneOrRegion + "/");
    }
}
