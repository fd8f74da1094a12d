package dev.hedgerow.query;

import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Tuple;

/** Builds the store keys of releases and materialization locks. */
final class QueryKeys {
    static final Subspace SPACE = new Subspace(19, "query");

    private QueryKeys() {}

    static Key release(GraphId graph, String branch) {
        return SPACE.key("release", graph.value(), branch);
    }

    /** The name under which the store protects the commit of a release. */
    static Key kept(GraphId graph, String branch, String which) {
        return SPACE.key("kept", graph.value(), branch, which);
    }

    static KeyRange releases(GraphId graph) {
        return KeyRange.below(SPACE, Tuple.of("release", graph.value()));
    }

    static KeyRange kept(GraphId graph) {
        return KeyRange.below(SPACE, Tuple.of("kept", graph.value()));
    }

    static Key releasePrefix(GraphId graph) {
        return SPACE.key("release", graph.value());
    }

    static Key keptPrefix(GraphId graph) {
        return SPACE.key("kept", graph.value());
    }

    static Key lock(GraphId graph) {
        return SPACE.key("lock", graph.value());
    }

    static KeyRange releases() {
        return KeyRange.below(SPACE, Tuple.of("release"));
    }
}
