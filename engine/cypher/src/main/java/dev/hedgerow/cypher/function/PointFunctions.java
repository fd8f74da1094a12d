package dev.hedgerow.cypher.function;

import dev.hedgerow.cypher.value.Points;
import dev.hedgerow.kernel.PointValue;

/** Functions of points. */
final class PointFunctions {
    private PointFunctions() {}

    static void register(FunctionRegistry registry) {
        registry.add(
                "point(fields: MAP): POINT",
                "From `x`, `y` and `z`, or `longitude`, `latitude` and `height`; `crs` or `srid` is optional.",
                (_, a) -> Points.of(Arguments.map("point", a[0])));
        registry.add(
                "point.distance(from: POINT, to: POINT): FLOAT",
                "Euclidean, or in metres on a great circle; null for different reference systems.",
                (_, a) ->
                        a[0] instanceof PointValue from
                                        && a[1] instanceof PointValue to
                                        && from.srid() == to.srid()
                                ? (Object) Points.distance(from, to)
                                : null);
        registry.add(
                "point.withinBBox(point: POINT, lowerLeft: POINT, upperRight: POINT): BOOLEAN",
                "Whether the point is in the box or on its border.",
                (_, a) ->
                        a[0] instanceof PointValue point
                                        && a[1] instanceof PointValue lower
                                        && a[2] instanceof PointValue upper
                                        && point.srid() == lower.srid()
                                        && point.srid() == upper.srid()
                                ? (Object) Points.isWithin(point, lower, upper)
                                : null);
    }
}
