package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The types of a graph in all schema versions of all branches. */
final class TypeHistory {
    private final List<Schema> versions;
    private final NavigableMap<Integer, List<EntityType>> types = new TreeMap<>();

    private final List<Copy> copies = new ArrayList<>();
    private final Map<Integer, RowMapper> mappers = new HashMap<>();

    TypeHistory(Reader now, GraphContext graph) {
        versions = graph.versions(now);
        for (Schema schema : versions) {
            Stream.<EntityType>concat(schema.storedNodes().stream(), schema.edges().stream())
                    .forEach(type ->
                            types.computeIfAbsent(type.number(), _ -> new ArrayList<>()).add(type));
        }
        for (List<EntityType> type : types.values()) {
            RowDefinition.Conversion rows =
                    type.getFirst().shape().conversions().get(RowDefinition.ROWS);
            if (rows != null) {
                versions.stream()
                        .filter(schema -> schema.version() == rows.from())
                        .flatMap(schema -> schema.find(rows.replaces()).stream())
                        .forEach(before ->
                                copies.add(new Copy(rows.from(), before, type.getFirst())));
            }
        }
    }

    /** Oldest first. */
    List<Schema> versions() {
        return versions;
    }

    /** The newest version of each type that has ever existed. */
    List<EntityType> types() {
        return types.values().stream().map(List::getLast).toList();
    }

    /** All versions of a type, oldest first. */
    List<EntityType> of(int type) {
        return types.getOrDefault(type, List.of());
    }

    /** The mapper of the newest schema that has a type. */
    RowMapper newest(GraphContext graph, int type) {
        return mappers.computeIfAbsent(
                type,
                _ ->
                        graph.rows(
                                versions.reversed().stream()
                                        .filter(schema -> schema.find(type).isPresent())
                                        .findFirst()
                                        .orElseThrow()
                                        .version()));
    }

    /**
     * A change of the key, which has copied the rows of a type to one with another number.
     *
     * @param version of the schema that has {@code before}
     */
    record Copy(int version, EntityType before, EntityType after) {}

    List<Copy> copies() {
        return copies;
    }

    /**
     * The numbers of a type, in ascending order: those from changes of its key, and those of types
     * that were dropped under its name. A name alone proves nothing, because another type can have
     * taken it after a rename.
     */
    List<Integer> numbers(int type) {
        var numbers = new TreeSet<>(lineage(type));
        namesakes(type).forEach(other -> numbers.addAll(lineage(other)));
        return List.copyOf(numbers);
    }

    /** The last numbers of other types that ended with the same name, and never existed with it. */
    List<Integer> namesakes(int type) {
        NavigableSet<Integer> own = lineage(type);
        EntityType last = of(own.last()).getLast();
        return types().stream()
                .filter(other ->
                        other.name().equals(last.name())
                                && other instanceof NodeType == last instanceof NodeType)
                .map(EntityType::number)
                .filter(other -> {
                    NavigableSet<Integer> theirs = lineage(other);
                    return theirs.last().equals(other)
                            && versions.stream()
                                    .noneMatch(schema ->
                                            hasAny(schema, own) && hasAny(schema, theirs));
                })
                .toList();
    }

    private static boolean hasAny(Schema schema, Set<Integer> types) {
        return types.stream().anyMatch(type -> schema.find(type).isPresent());
    }

    private NavigableSet<Integer> lineage(int type) {
        return new TreeSet<>(
                connected(
                        type,
                        copies.stream()
                                .map(copy -> List.of(copy.before().number(), copy.after().number()))
                                .toList()));
    }

    /** The connected component of an element in an undirected graph, which is given as pairs. */
    static <T> Set<T> connected(T start, Collection<List<T>> links) {
        var component = new LinkedHashSet<>(List.of(start));
        for (int known = 0; known < component.size(); ) {
            known = component.size();
            for (List<T> link : links) {
                if (!Collections.disjoint(component, link)) {
                    component.addAll(link);
                }
            }
        }
        return component;
    }
}
