package io.quorate.redis.collection;

import io.quorate.api.Bytes;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.StoredSortedSet.Entry;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One call of GEOSEARCH, GEORADIUS or a variant. Unless it sorts by distance, the members are in the order of their scores. */
final class GeoSearch {
    private static final List<String> DETAILS = List.of("WITHDIST", "WITHHASH", "WITHCOORD");
    private static final List<String> ORIGINS = List.of("FROMMEMBER", "FROMLONLAT", "BYPOLYGON");
    private static final List<String> SHAPES = List.of("BYRADIUS", "BYBOX", "BYPOLYGON");

    /** The work for a member in the bounding box, and for any other that is read. */
    private static final int POINT_WORK = 8;

    private static final int FAR_POINT_WORK = 2;

    /** The members that a search with ANY reads before it checks whether it has enough. */
    private static final int STEP = 1_024;

    /**
     * @param entry its member is a view of a page
     * @param distance 0 if the command has no use for it
     */
    private record Match(Entry entry, double distance) {}

    private final Arguments arguments;
    private final String name;
    private final boolean isLegacy;
    private final StoredSortedSet set;
    private final Set<String> options = new TreeSet<>();
    private int next;
    private GeoPoint center = new GeoPoint(0, 0);
    private Function<GeoPoint, GeoArea> shape = point -> GeoArea.circle(point, 0);
    private double unitMeters = 1;
    private long limit = Long.MAX_VALUE;
    private String order = "";
    private @Nullable Bytes destination;
    private boolean storesDistances;

    private GeoSearch(Arguments arguments, Keyspace keyspace) throws CommandException {
        this.arguments = arguments;
        this.name = arguments.keyword(0);
        this.isLegacy = name.startsWith("GEORADIUS");
        this.destination = name.equals("GEOSEARCHSTORE") ? arguments.at(1) : null;
        this.next = destination == null ? 2 : 3;
        this.set = StoredSortedSet.open(keyspace, arguments.at(next - 1));
    }

    static Reply run(Arguments arguments, Keyspace keyspace) throws CommandException {
        GeoSearch search = new GeoSearch(arguments, keyspace);
        search.parse();
        search.check();
        List<Match> matches = search.find(keyspace.budget());
        if (search.destination == null) {
            return Collections.disjoint(search.options, DETAILS)
                    ? StoredSortedSet.reply(Elements.map(matches, Match::entry), false)
                    : new Reply.Array(Elements.map(matches, search::reply));
        }
        List<Entry> entries = Elements.map(
                matches,
                match -> search.storesDistances ? new Entry(match.entry().member(), match.distance()) : match.entry());
        return StoredSortedSet.store(
                keyspace, search.destination, entries, search.isLegacy ? "georadiusstore" : "geosearchstore");
    }

    static double unitMeters(String unit) throws CommandException {
        return switch (unit) {
            case "M" -> 1;
            case "KM" -> 1_000;
            case "FT" -> 0.3048;
            case "MI" -> 1_609.34;
            default -> throw new CommandException("ERR unsupported unit provided. please use M, KM, FT, MI");
        };
    }

    static Reply distanceReply(double distance) {
        return Reply.bulk(
                BigDecimal.valueOf((long) Math.rint(distance * 10_000), 4).toPlainString());
    }

    private void parse() throws CommandException {
        if (name.contains("BYMEMBER") && set.size() == 0) {
            next += 3;
        } else if (isLegacy) {
            parseArea(name.contains("BYMEMBER") ? "FROMMEMBER" : "FROMLONLAT");
            parseArea("BYRADIUS");
        }
        while (next < arguments.count()) {
            String option = arguments.keyword(next++);
            boolean stores = option.equals("STORE") || option.equals("STOREDIST");
            if (option.equals("ASC") || option.equals("DESC")) {
                order = option;
            } else if (option.equals("COUNT")) {
                limit = arguments.integerAtLeast(take(1), 1, "ERR COUNT must be > 0");
            } else if (stores && isLegacy && !name.endsWith("_RO")) {
                destination = arguments.at(take(1));
                storesDistances = option.equals("STOREDIST");
            } else if (option.equals("STOREDIST") && destination != null) {
                storesDistances = true;
            } else if (!option.equals("ANY") && !DETAILS.contains(option)) {
                if (isLegacy || conflicts(option, ORIGINS) || conflicts(option, SHAPES)) {
                    throw Errors.syntax();
                }
                parseArea(option);
            }
            options.add(option);
        }
    }

    private boolean conflicts(String option, List<String> group) {
        return group.contains(option)
                && group.stream().anyMatch(other -> !other.equals(option) && options.contains(other));
    }

    /** Consumes arguments, and returns the index of the first. */
    private int take(int count) throws CommandException {
        next += count;
        if (next > arguments.count()) {
            throw Errors.syntax();
        }
        return next - count;
    }

    private void parseArea(String option) throws CommandException {
        switch (option) {
            case "FROMLONLAT" -> center = GeoPoint.parse(arguments, take(2));
            case "FROMMEMBER" -> {
                Bytes member = arguments.at(take(1));
                if (set.size() > 0) {
                    center = set.score(member)
                            .map(GeoPoint::ofScore)
                            .orElseThrow(() -> new CommandException(
                                    "ERR member " + Errors.abbreviate(member) + " does not exist"));
                }
            }
            case "BYRADIUS" -> {
                double radius = Scores.parse(arguments.at(take(2)), "ERR need numeric radius");
                parseUnit(radius, "radius");
                shape = point -> GeoArea.circle(point, radius * unitMeters);
            }
            case "BYBOX" -> {
                double width = Scores.parse(arguments.at(take(3)), "ERR need numeric width");
                double height = Scores.parse(arguments.at(next - 2), "ERR need numeric height");
                parseUnit(Math.min(width, height), "height or width");
                shape = point -> GeoArea.box(point, width * unitMeters, height * unitMeters);
            }
            case "BYPOLYGON" -> {
                long count = Elements.atLeast(Integer.MIN_VALUE, arguments.at(take(1)), "invalid number of vertices");
                if (count < 3 || count > (arguments.count() - next) / 2) {
                    throw new CommandException("ERR GEOSEARCH BYPOLYGON must have at least 3 vertices");
                }
                List<GeoPoint> vertices = new ArrayList<>();
                while (vertices.size() < count) {
                    vertices.add(GeoPoint.parse(arguments, take(2)));
                }
                shape = _ -> GeoArea.polygon(vertices);
            }
            default -> throw Errors.syntax();
        }
    }

    private void parseUnit(double size, String subject) throws CommandException {
        if (size < 0) {
            throw new CommandException("ERR " + subject + " cannot be negative");
        }
        unitMeters = unitMeters(arguments.keyword(next - 1));
    }

    private void check() throws CommandException {
        if (destination != null && !Collections.disjoint(options, DETAILS)) {
            throw new CommandException("ERR " + (isLegacy ? "STORE option in GEORADIUS" : name)
                    + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
        }
        if (!isLegacy && Collections.disjoint(options, ORIGINS)) {
            throw new CommandException(
                    "ERR exactly one of FROMMEMBER or FROMLONLAT can be specified for " + arguments.at(0));
        }
        if (!isLegacy && Collections.disjoint(options, SHAPES)) {
            throw new CommandException(
                    "ERR exactly one of BYRADIUS, BYBOX and BYPOLYGON can be specified for " + arguments.at(0));
        }
        if (options.contains("ANY") && !options.contains("COUNT")) {
            throw new CommandException("ERR the ANY argument requires COUNT argument");
        }
    }

    private List<Match> find(Budget budget) {
        GeoArea area = shape.apply(center);
        boolean takesAny = options.contains("ANY");
        long enough = takesAny ? limit : Long.MAX_VALUE;
        List<Match> matches = new ArrayList<>();
        boolean measures =
                !order.isEmpty() || options.contains("COUNT") || options.contains("WITHDIST") || storesDistances;
        PageUnavailable.forEach(area.scores(), scores -> {
            long end = set.rank(new Entry(Bytes.EMPTY, (double) scores.to()));
            long step = takesAny ? STEP : end;
            for (long from = set.rank(new Entry(Bytes.EMPTY, (double) scores.from()));
                    from < end && matches.size() < enough;
                    from += step) {
                set.visit(from, Math.min(end, from + step), (member, score) -> {
                    GeoPoint point = GeoPoint.ofScore(score);
                    boolean isNear = area.isNear(point);
                    if (budget.charge(isNear ? POINT_WORK + arguments.count() / 4 : FAR_POINT_WORK)
                            && isNear
                            && area.contains().test(point)) {
                        double distance = measures ? area.center().metersTo(point) / unitMeters : 0;
                        matches.add(new Match(new Entry(member, score), distance));
                    }
                });
            }
        });
        if (!order.isEmpty() || options.contains("COUNT")) {
            Comparator<Match> nearestFirst = Comparator.comparingDouble(Match::distance);
            matches.sort(order.equals("DESC") ? nearestFirst.reversed() : nearestFirst);
        }
        return matches.subList(0, (int) Math.min(limit, matches.size()));
    }

    private Reply reply(Match match) {
        List<Reply> parts =
                new ArrayList<>(List.of(new Reply.Bulk(match.entry().member().compact())));
        if (options.contains("WITHDIST")) {
            parts.add(distanceReply(match.distance()));
        }
        if (options.contains("WITHHASH")) {
            parts.add(new Reply.Int((long) match.entry().score()));
        }
        if (options.contains("WITHCOORD")) {
            parts.add(GeoPoint.ofScore(match.entry().score()).reply());
        }
        return new Reply.Array(parts);
    }
}
