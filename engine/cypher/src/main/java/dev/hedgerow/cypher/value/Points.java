package dev.hedgerow.cypher.value;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.kernel.PointValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Construction, components and geometry of points. */
public final class Points {
    /** In metres: the equatorial radius of the IAU 1976 system, which Neo4j uses too. */
    private static final double EARTH_RADIUS = 6_378_140;

    private static final Map<String, Integer> SRIDS =
            Map.of("cartesian", 7203, "cartesian-3d", 9157, "wgs-84", 4326, "wgs-84-3d", 4979);

    private Points() {}

    /** The point that a map describes; null if one of its values is null. */
    public static @Nullable PointValue of(Map<String, @Nullable Object> fields) {
        if (fields.values().stream().anyMatch(Objects::isNull)) {
            return null;
        }
        boolean hasDegrees = !(fields.containsKey("x") && fields.containsKey("y"));
        var coordinates =
                new ArrayList<>(
                        List.of(
                                coordinate(fields, hasDegrees ? "longitude" : "x"),
                                coordinate(fields, hasDegrees ? "latitude" : "y")));
        String third = hasDegrees && !fields.containsKey("z") ? "height" : "z";
        if (fields.containsKey(third)) {
            coordinates.add(coordinate(fields, third));
        }

        PointValue point = checked(srid(fields, hasDegrees, coordinates.size()), coordinates);
        if (hasDegrees && !point.isGeographic()) {
            throw invalid("longitude and latitude require a WGS 84 coordinate reference system.");
        }
        return point;
    }

    /** See {@link dev.hedgerow.cypher.ValueTypes#point}. */
    public static PointValue checked(int srid, List<Double> given) {
        var coordinates = new ArrayList<>(given);
        var point = new PointValue(srid, coordinates);
        if (!point.matchesSrid() || !given.stream().allMatch(Double::isFinite)) {
            throw invalid(
                    "the coordinates must be finite and match the SRID: 2 numbers for 4326 or 7203, and 3 for 4979 or 9157.");
        }
        if (!point.isGeographic()) {
            return point;
        }
        if (Math.abs(coordinates.get(1)) > 90) {
            throw invalid("latitude must be between -90 and 90, got " + coordinates.get(1) + ".");
        }
        double longitude = coordinates.getFirst() % 360;
        coordinates.set(
                0,
                Math.abs(longitude) > 180 ? longitude - Math.copySign(360, longitude) : longitude);
        return new PointValue(point.srid(), coordinates);
    }

    private static double coordinate(Map<String, @Nullable Object> fields, String name) {
        if (fields.get(name) instanceof Number number && Double.isFinite(number.doubleValue())) {
            return number.doubleValue();
        }
        throw invalid("x and y, or longitude and latitude, must be finite numbers.");
    }

    private static int srid(
            Map<String, @Nullable Object> fields, boolean hasDegrees, int dimensions) {
        Object crs = fields.get("crs");
        Object srid = fields.get("srid");
        Integer known = null;
        if (srid == null) {
            Object name =
                    crs != null
                            ? crs
                            : (hasDegrees ? "wgs-84" : "cartesian")
                                    + (dimensions == 3 ? "-3d" : "");
            known = name instanceof String text ? SRIDS.get(Keywords.lower(text)) : null;
        } else if (crs == null) {
            known =
                    SRIDS.values().stream()
                            .filter(each -> srid.equals((long) each))
                            .findAny()
                            .orElse(null);
        }
        if (known == null) {
            throw invalid(
                    "expected either 'crs' or 'srid', not both, with one of these values (crs=srid): %s."
                            .formatted(new TreeMap<>(SRIDS)));
        }
        return known;
    }

    private static RuntimeException invalid(String reason) {
        return CypherError.INVALID_ARGUMENT_VALUE.of(
                CypherError.Type.ARGUMENT, "Invalid point: " + reason);
    }

    /** {@code point.name}. */
    static Object component(PointValue point, String name) {
        String lower = Keywords.lower(name);
        if (lower.equals("crs") || lower.equals("srid")) {
            return lower.equals("crs") ? point.crs() : (Object) (long) point.srid();
        }
        int index = List.of("x", "y", "z", "longitude", "latitude", "height").indexOf(lower);
        if (index < 0
                || index % 3 >= point.coordinates().size()
                || (index >= 3 && !point.isGeographic())) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    CypherError.Type.ARGUMENT,
                    "A %s point has no component '%s'.".formatted(point.crs(), name));
        }
        return point.coordinates().get(index % 3);
    }

    /**
     * The Euclidean distance; for WGS 84 the great-circle distance in metres by the haversine
     * formula (Sinnott, 1984), at the mean height.
     *
     * @param to of the same reference system
     */
    public static double distance(PointValue from, PointValue to) {
        List<Double> a = from.coordinates();
        List<Double> b = to.coordinates();
        double rise = a.size() == 3 ? b.get(2) - a.get(2) : 0;
        double run = Math.hypot(b.get(0) - a.get(0), b.get(1) - a.get(1));
        if (from.isGeographic()) {
            double h =
                    haversine(b.get(1) - a.get(1))
                            + Math.cos(Math.toRadians(a.get(1)))
                                    * Math.cos(Math.toRadians(b.get(1)))
                                    * haversine(b.get(0) - a.get(0));
            run =
                    2
                            * Math.asin(Math.sqrt(Math.min(1, h)))
                            * (EARTH_RADIUS + (a.size() == 3 ? a.get(2) + rise / 2 : 0));
        }
        return Math.hypot(run, rise);
    }

    private static double haversine(double degrees) {
        return Math.pow(Math.sin(Math.toRadians(degrees) / 2), 2);
    }

    /**
     * Whether a point is in a box of the same reference system. A geographic box can cross
     * longitude 180.
     */
    public static boolean isWithin(PointValue point, PointValue lower, PointValue upper) {
        for (int i = 0; i < point.coordinates().size(); i++) {
            double at = point.coordinates().get(i);
            double from = lower.coordinates().get(i);
            double to = upper.coordinates().get(i);
            boolean wraps = i == 0 && point.isGeographic() && from > to;
            if (wraps ? at < from && at > to : at < from || at > to) {
                return false;
            }
        }
        return true;
    }
}
