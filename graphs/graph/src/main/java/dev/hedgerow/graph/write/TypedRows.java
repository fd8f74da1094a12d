package dev.hedgerow.graph.write;

import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import java.util.List;

/**
 * The parsed rows of a request under one version of the schema.
 *
 * @param list in the order of the request
 * @param violations problems that need no stored data
 */
public record TypedRows(RowMapper rows, List<TypedRow> list, Violations violations) {}
