package dev.hedgerow.cypher;

import java.util.List;

/**
 * A point with two or three coordinates.
 *
 * @param srid the coordinate reference system: 4326 or 4979 for WGS 84, 7203 or 9157 for Cartesian
 * @param coordinates x or longitude, y or latitude, and perhaps z or height
 */
public record PointValue(int srid, List<Double> coordinates) {
    public PointValue {
        coordinates = List.copyOf(coordinates);
    }
}
