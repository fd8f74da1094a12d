package dev.hedgerow.core;

import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.operations.OperationType;
import java.util.List;
import java.util.stream.Stream;

/**
 * A part of the server that owns its rows and resources. Its constructor takes what it uses, and
 * the server lists all features with {@code new}.
 */
public interface Feature extends AutoCloseable {
    List<Route> routes();

    /** The operations that the server runs for it. */
    default List<OperationType<?>> operationTypes() {
        return List.of();
    }

    /** Its rows that belong to a graph. */
    default List<GraphPart> parts() {
        return List.of();
    }

    /** Starts its background work, when the server runs operations and before it serves. */
    default void start() {}

    /** Stops its background work. */
    @Override
    default void close() {}

    /** The routes of several resources as one list. */
    static List<Route> join(Stream<List<Route>> resources) {
        return resources.flatMap(List::stream).toList();
    }
}
