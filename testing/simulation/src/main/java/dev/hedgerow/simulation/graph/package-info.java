/**
 * Model-based testing of the graph under random writes, branches, merges, faults and crashes.
 *
 * <p>Each client signs its requests as the actor, so the log shows which requests were executed and
 * in which order. At the end, {@code ReferenceModel} replays the log in this order with the
 * simplest form of the rules. Each commit must match the model, each response must be correct at
 * some point between request and response, and each view must show the state of the model. Rows,
 * indexes, counters, log and feed must agree.
 */
@NullMarked
package dev.hedgerow.simulation.graph;

import org.jspecify.annotations.NullMarked;
