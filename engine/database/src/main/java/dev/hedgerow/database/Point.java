package dev.hedgerow.database;

import java.util.List;

/**
 * A Cypher {@code POINT}. It is validated when it is passed as a parameter.
 *
 * @param srid the coordinate reference system: 4326 (2D) or 4979 (3D) for WGS 84, 7203 (2D) or 9157
 *     (3D) for Cartesian
 * @param coordinates x, y and optionally z; for WGS 84, longitude and latitude in degrees, and
 *     height in metres
 */
public record Point(int srid, List<Double> coordinates) {
    /** Copies the coordinates. */
    public Point {
        coordinates = List.copyOf(coordinates);
    }
}
