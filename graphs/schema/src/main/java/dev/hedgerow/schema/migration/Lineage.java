package dev.hedgerow.schema.migration;

import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The schemas of a graph, as seen from one branch. Parts that another branch has added can be
 * shared with it. Parts that this branch has had and dropped cannot: its rows may still have their
 * values.
 *
 * @param versions of all branches, oldest first
 * @param ancestors the numbers of the versions that the branch's schema was made from
 */
record Lineage(List<Schema> versions, Set<Integer> ancestors) {
    static final Lineage NONE = new Lineage(List.of(), Set.of());

    /** All versions of a type, oldest first. */
    Stream<EntityType> of(int type) {
        return versions.stream().flatMap(version -> version.find(type).stream());
    }

    Optional<EntityType> at(int version, int type) {
        return versions.stream()
                .filter(each -> each.version() == version)
                .findFirst()
                .flatMap(each -> each.find(type));
    }

    boolean hadType(int type) {
        return own(type).findAny().isPresent();
    }

    boolean hadProperty(int type, int property) {
        return own(type).anyMatch(each -> each.shape().find(property).isPresent());
    }

    private Stream<EntityType> own(int type) {
        return versions.stream()
                .filter(version -> ancestors.contains(version.version()))
                .flatMap(version -> version.find(type).stream());
    }
}
