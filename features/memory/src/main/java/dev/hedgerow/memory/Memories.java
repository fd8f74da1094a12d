package dev.hedgerow.memory;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.Feature;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.reviews.ChangeInterpreter;
import dev.hedgerow.reviews.StandingBranches;
import java.util.List;

/** The memories of agents. They have no rows of their own: each is an open graph with reviews. */
public final class Memories implements Feature {
    private final List<Route> routes;

    public Memories(Core core, StandingBranches standing) {
        routes = new MemoryResource(core, standing).routes();
    }

    /** Reads the rows of a memory's review as facts. */
    public static ChangeInterpreter interpreter() {
        return new FactChanges();
    }

    @Override
    public List<Route> routes() {
        return routes;
    }
}
