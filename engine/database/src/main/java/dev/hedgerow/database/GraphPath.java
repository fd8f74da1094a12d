package dev.hedgerow.database;

import java.util.List;

/**
 * A Cypher {@code PATH}.
 *
 * @param nodes the nodes in path order, at least one
 * @param relationships relationship {@code i} connects nodes {@code i} and {@code i + 1}, in either
 *     direction
 */
public record GraphPath(List<Node> nodes, List<Relationship> relationships) {}
