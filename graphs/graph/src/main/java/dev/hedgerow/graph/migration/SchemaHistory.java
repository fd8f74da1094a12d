package dev.hedgerow.graph.migration;

import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.SchemaVersions;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The stored versions of a graph's schema, and which parts rows can have. Not thread-safe. */
public final class SchemaHistory {
    private final GraphContext context;
    private final Map<Integer, Set<Integer>> ancestors = new HashMap<>();

    public SchemaHistory(GraphContext context) {
        this.context = context;
    }

    public RowMapper rows(int version) {
        return context.rows(version);
    }

    Graphs.Expressions expressions() {
        return context.schemas().expressions();
    }

    /** The versions of all branches, oldest first. */
    public List<Schema> all(Reader reader) {
        return IntStream.rangeClosed(1, SchemaVersions.newest(reader, context.id()))
                .mapToObj(each -> rows(each).schema())
                .toList();
    }

    /** The version and those that it was made from. */
    Set<Integer> ancestors(int version) {
        return ancestors.computeIfAbsent(
                version,
                _ -> {
                    try (var now = context.store().snapshot()) {
                        return SchemaVersions.ancestors(now, context.id(), version);
                    }
                });
    }

    private Stream<EntityType> past(int version, int type) {
        return ancestors(version).stream().flatMap(each -> rows(each).schema().find(type).stream());
    }

    /** Whether a branch with this version can have stored rows of the type. */
    public boolean hadType(int version, int type) {
        return past(version, type).findAny().isPresent();
    }

    boolean hadProperty(int version, int type, int property) {
        return past(version, type).anyMatch(each -> each.shape().find(property).isPresent());
    }

    /**
     * Whether rows that were stored under one schema are right for a type of another one: what they
     * lack is null or has its filler. They are not if a value must be computed, or if they can
     * still have values of a part that was dropped and comes back.
     */
    public boolean isReadableAs(Schema stored, EntityType type) {
        Optional<EntityType> own = stored.find(type.number());
        if (own.isEmpty()) {
            return !hadType(stored.version(), type.number());
        }
        return type.properties().stream()
                .map(Property::number)
                .filter(number -> own.get().shape().find(number).isEmpty())
                .noneMatch(number ->
                        type.shape().conversions().containsKey(number)
                                || hadProperty(stored.version(), type.number(), number));
    }

    /** The types of a schema for which {@link #isReadableAs} is false. */
    public List<EntityType> unreadable(Schema stored, Schema wanted) {
        return stored.version() == wanted.version()
                ? List.of()
                : Stream.<EntityType>concat(wanted.nodes().stream(), wanted.edges().stream())
                        .filter(type -> !isReadableAs(stored, type))
                        .toList();
    }
}
