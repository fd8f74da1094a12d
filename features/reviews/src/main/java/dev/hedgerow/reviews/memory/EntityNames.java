package dev.hedgerow.reviews.memory;

import dev.hedgerow.graph.ViewAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the names in a request the case in which the memory has them, so that "anna" is no second
 * entity beside "Anna".
 */
final class EntityNames {
    /** Only a name that no entity has costs a scan. */
    private static final String OTHER_CASE =
            """
            WITH [name IN $names WHERE NOT EXISTS { MATCH (:Entity {name: name}) }] AS missing
            WHERE missing <> []
            WITH missing, [name IN missing | toLower(name)] AS lower
            MATCH (e:Entity) WHERE toLower(toStringOrNull(e.name)) IN lower
            UNWIND [name IN missing WHERE toLower(name) = toLower(toStringOrNull(e.name))] AS name
            RETURN name, min(e.name)\
            """;

    private final Map<String, String> stored = new HashMap<>();
    private final List<Map<String, String>> links;

    EntityNames(MemoryBranch memory, Stream<String> entities, List<Map<String, String>> links) {
        this.links = links;
        List<String> names =
                Stream.concat(
                                entities,
                                links.stream()
                                        .flatMap(link ->
                                                Stream.of(end(link, "from"), end(link, "to"))))
                        .distinct()
                        .toList();
        if (!names.isEmpty()) {
            for (List<@Nullable Object> row :
                    memory.read(
                                    new ViewAddress.Head(memory.name()),
                                    Optional.empty(),
                                    OTHER_CASE,
                                    Map.of("names", names))
                            .rows()) {
                stored.put(String.valueOf(row.getFirst()), String.valueOf(row.getLast()));
            }
        }
    }

    private static String end(Map<String, String> link, String field) {
        return link.getOrDefault(field, "");
    }

    private String of(String name) {
        return stored.getOrDefault(name, name);
    }

    List<String> of(Collection<String> names) {
        return names.stream().map(this::of).distinct().toList();
    }

    List<Map<String, String>> links() {
        return links.stream()
                .map(link ->
                        Map.of(
                                "from",
                                of(end(link, "from")),
                                "type",
                                end(link, "type"),
                                "to",
                                of(end(link, "to"))))
                .toList();
    }
}
