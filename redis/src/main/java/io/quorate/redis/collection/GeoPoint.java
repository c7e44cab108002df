package io.quorate.redis.collection;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;

/**
 * A position in degrees. As in Redis, its score is a geohash of 52 bits: the interleaved column and row of a grid over the
 * area of the Web Mercator projection.
 */
public record GeoPoint(double longitude, double latitude) {
    static final int GRID_BITS = 26;
    static final double MAX_LONGITUDE = 180;
    static final double MAX_LATITUDE = 85.05112878;
    static final double EARTH_RADIUS_METERS = 6_372_797.560856;
    private static final String BASE32 = "0123456789bcdefghjkmnpqrstuvwxyz";

    static GeoPoint parse(Arguments arguments, int index) throws CommandException {
        double longitude = Scores.parse(arguments.at(index), Errors.NOT_A_FLOAT);
        double latitude = Scores.parse(arguments.at(index + 1), Errors.NOT_A_FLOAT);
        if (Math.abs(longitude) > MAX_LONGITUDE || Math.abs(latitude) > MAX_LATITUDE) {
            throw new CommandException(
                    String.format(Locale.ROOT, "ERR invalid longitude,latitude pair %f,%f", longitude, latitude));
        }
        return new GeoPoint(longitude, latitude);
    }

    /** Returns the center of a cell. */
    static GeoPoint ofScore(double score) {
        return new GeoPoint(
                center(Long.compress((long) score, 0xAAAAAAAAAAAAAAAAL), MAX_LONGITUDE),
                center(Long.compress((long) score, 0x5555555555555555L), MAX_LATITUDE));
    }

    private static double center(long cell, double max) {
        double size = 2 * max / (1L << GRID_BITS);
        return Math.min(max, ((cell * size - max) + ((cell + 1) * size - max)) / 2);
    }

    /** Returns the column or row of a coordinate that ranges from {@code -max} to {@code max}. */
    static long cell(double degrees, double max) {
        return (long) Math.floor((degrees + max) / (2 * max) * (1L << GRID_BITS));
    }

    static long interleave(long column, long row) {
        return Long.expand(column, 0xAAAAAAAAAAAAAAAAL) | Long.expand(row, 0x5555555555555555L);
    }

    long score() {
        return interleave(cell(longitude, MAX_LONGITUDE), cell(latitude, MAX_LATITUDE));
    }

    /** Returns the standard geohash, whose rows reach the poles. Redis pads it to eleven characters. */
    String geohash() {
        long bits = interleave(cell(longitude, MAX_LONGITUDE), cell(latitude, 90));
        StringBuilder text = new StringBuilder();
        for (int shift = 2 * GRID_BITS - 5; shift >= 0; shift -= 5) {
            text.append(BASE32.charAt((int) ((bits >> shift) & 31)));
        }
        return text + "0";
    }

    /** The haversine formula. */
    public double metersTo(GeoPoint other) {
        double from = Math.toRadians(latitude);
        double to = Math.toRadians(other.latitude);
        double east = StrictMath.sin((Math.toRadians(other.longitude) - Math.toRadians(longitude)) / 2);
        double north = StrictMath.sin((to - from) / 2);
        double haversine = north * north + StrictMath.cos(from) * StrictMath.cos(to) * east * east;
        return EARTH_RADIUS_METERS
                * (east == 0 ? Math.abs(to - from) : 2 * StrictMath.asin(Math.sqrt(Math.min(1, haversine))));
    }

    Reply reply() {
        return Reply.array(coordinate(longitude), coordinate(latitude));
    }

    private static Reply coordinate(double degrees) {
        return new Reply.DoubleReply(new BigDecimal(degrees)
                .setScale(17, RoundingMode.HALF_EVEN)
                .stripTrailingZeros()
                .toPlainString());
    }
}
