package dev.hedgerow.kernel;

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

    /** Whether the coordinates are degrees of WGS 84, and perhaps a height in metres. */
    public boolean isGeographic() {
        return srid == 4326 || srid == 4979;
    }

    /** Whether the SRID is known, and has as many dimensions as there are coordinates. */
    public boolean matchesSrid() {
        return switch (srid) {
            case 4326, 7203 -> coordinates.size() == 2;
            case 4979, 9157 -> coordinates.size() == 3;
            default -> false;
        };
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
