package dev.hedgerow.api;

/**
 * A request that only names a graph.
 *
 * @param graph the name or id of a graph
 */
public record OfGraph(String graph) {}
