package dev.hedgerow.simulation.query;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.query.Queries;
import dev.hedgerow.store.Store;

/** The components of the current run of the server. */
record Session(Store store, Graph graph, Queries queries, Environment environment) {}
