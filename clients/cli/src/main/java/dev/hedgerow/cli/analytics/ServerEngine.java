package dev.hedgerow.cli.analytics;

import dev.hedgerow.api.Query;
import dev.hedgerow.api.Schema;
import dev.hedgerow.cli.session.JsonOutput;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.QueryRows;
import dev.hedgerow.schema.Schemas;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Runs an analysis as one Cypher query on the server. */
record ServerEngine(GraphClient graph) implements Engine {
    /** A generated id is the escaped text between the brackets of the element id. */
    private static String generatedId(String typeLiteral) {
        return "replace(replace(substring(left(elementId(node), size(elementId(node)) - 1), size(%s) + 1), '\\\\]', ']'), '\\\\\\\\', '\\\\')"
                .formatted(typeLiteral);
    }

    @Override
    public void compute(Analysis analysis, Results results) throws IOException {
        Algorithm algorithm = analysis.algorithm();
        String cypher =
                "CALL %s($options) YIELD node, %s AS result RETURN result, %s"
                        .formatted(
                                algorithm.procedure, algorithm.column, identity(analysis.schema()));
        Query query =
                Query.builder(cypher)
                        .at(analysis.at())
                        .parameters(Map.of("options", analysis.options()))
                        .readOnly(true)
                        .build();
        try (QueryRows rows = graph.rows(query)) {
            for (var row = rows.row(); row.isPresent(); row = rows.row()) {
                List<?> identity = (List<?>) Objects.requireNonNull(row.get().get(1));
                results.add(
                        (String) identity.getFirst(),
                        List.copyOf(identity.subList(1, identity.size())),
                        (Number) Objects.requireNonNull(row.get().getFirst()));
            }
        }
    }

    /** An expression for the list of a node's type and key. */
    private static String identity(Schema schema) {
        if (schema.open() || schema.nodes().isEmpty()) {
            return "['Node', elementId(node)]";
        }
        var cases = new StringBuilder("CASE");
        for (Schema.NodeType type : schema.nodes()) {
            String name = JsonOutput.MAPPER.writeValueAsString(type.name());
            String key =
                    type.key().isEmpty()
                            ? generatedId(name)
                            : type.key().stream()
                                    .map(each -> "node." + Schemas.quoted(each))
                                    .collect(Collectors.joining(", "));
            cases.append(
                    " WHEN node:%s THEN [%s, %s]"
                            .formatted(Schemas.quoted(type.name()), name, key));
        }
        return cases + " END";
    }
}
