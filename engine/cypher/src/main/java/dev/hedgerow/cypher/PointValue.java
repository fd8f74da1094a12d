package dev.hedgerow.cypher;

import dev.hedgerow.cypher.value.Points;
import dev.hedgerow.kernel.TableHash;
import java.util.List;

/**
 * A point with two or three coordinates.
 *
 * @param srid the coordinate reference system: 4326 or 4979 for WGS 84, 7203 or 9157 for Cartesian
 * @param coordinates x or longitude, y or latitude, and perhaps z or height
 */
public record PointValue(int srid, List<Double> coordinates) implements TableHash.Hashable {
    public PointValue {
        coordinates = List.copyOf(coordinates);
    }

    /**
     * A point from a caller. Its longitude is wrapped to the range from -180 to 180.
     *
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID if there is no such point
     */
    public static PointValue checked(int srid, List<Double> coordinates) {
        return Points.checked(srid, coordinates);
    }

    /** Whether the coordinates are degrees of WGS 84, and perhaps a height in metres. */
    public boolean isGeographic() {
        return srid == 4326 || srid == 4979;
    }

    /** The name of the coordinate reference system, such as {@code wgs-84-3d}. */
    public String crs() {
        return (isGeographic() ? "wgs-84" : "cartesian") + (coordinates.size() == 3 ? "-3d" : "");
    }

    /** The call of {@code point} that gives this value. */
    @Override
    public String toString() {
        return "point({x: %s, y: %s, %scrs: '%s'})"
                .formatted(
                        coordinates.get(0),
                        coordinates.get(1),
                        coordinates.size() == 3 ? "z: " + coordinates.get(2) + ", " : "",
                        crs());
    }

    @Override
    public Object hashedContent() {
        return List.of(srid, coordinates);
    }
}
