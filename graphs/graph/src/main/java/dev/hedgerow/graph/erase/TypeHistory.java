package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The types of a graph in all schema versions of all branches. */
final class TypeHistory {
    private final List<Schema> versions;
    private final NavigableMap<Integer, List<EntityType>> types = new TreeMap<>();

    TypeHistory(Reader now, GraphContext graph) {
        versions = graph.versions(now);
        for (Schema schema : versions) {
            Stream.<EntityType>concat(schema.storedNodes().stream(), schema.edges().stream())
                    .forEach(type ->
                            types.computeIfAbsent(type.number(), _ -> new ArrayList<>()).add(type));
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

    /**
     * The numbers of a type, in ascending order. A change of the key gives a type a new number and
     * keeps its name. The same is true of a type that was dropped and added again.
     */
    List<Integer> numbers(int type) {
        var numbers = new TreeSet<>(List.of(type));
        for (int known = 0; known < numbers.size(); ) {
            known = numbers.size();
            for (int other : types.keySet()) {
                if (numbers.stream()
                        .anyMatch(each -> follows(each, other) || follows(other, each))) {
                    numbers.add(other);
                }
            }
        }
        return List.copyOf(numbers);
    }

    /** Whether a type began with the last name of another one, and no schema has both. */
    private boolean follows(int later, int earlier) {
        EntityType first = of(later).getFirst();
        EntityType last = of(earlier).getLast();
        return later > earlier
                && first instanceof NodeType == last instanceof NodeType
                && (first.name().equals(last.name())
                        || first.renamedFrom().equals(Optional.of(last.name())))
                && versions.stream()
                        .noneMatch(each ->
                                each.find(later).isPresent() && each.find(earlier).isPresent());
    }
}
