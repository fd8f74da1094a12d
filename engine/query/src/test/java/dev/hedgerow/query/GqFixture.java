package dev.hedgerow.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.files.JsonRows;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A graph on which {@code .gq} queries run. Single quotes in texts stand for double quotes. */
record GqFixture(QueryFixture node, Graph graph) {
    static GqFixture create(QueryFixture node, String name, String schema, String rows) {
        var fixture =
                new GqFixture(
                        node,
                        node.graphs.create(
                                new CreateGraph("default", name, schema, "test.pg", "ann")));
        fixture.load(rows);
        return fixture;
    }

    void load(String rows) {
        List<Row> parsed =
                rows.replace('\'', '"')
                        .lines()
                        .map(line -> JsonRows.parse(new SourceLocation("rows", 1), line))
                        .toList();
        if (!parsed.isEmpty()) {
            graph.write(TRUSTED, WriteRequest.of("main", parsed, "ann")).orThrow();
        }
    }

    /**
     * @param parameters names and values by turns
     */
    QueryAnswer run(String gq, @Nullable Object... parameters) {
        Map<String, @Nullable Object> values = new HashMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            values.put(String.valueOf(parameters[i]), parameters[i + 1]);
        }
        String text = gq.startsWith("query") ? gq : "query q() { " + gq + " }";
        var request =
                new QueryRequest(
                                text.replace('\'', '"'),
                                values,
                                Optional.empty(),
                                QueryRequest.Limits.INTERACTIVE)
                        .in(Cypher.Language.GQ2);
        return QueryFixture.autoCommit(
                node.queries,
                graph,
                ViewAddress.MAIN,
                request,
                _ -> new WriteAccess.Author(TRUSTED, "ann", "", Optional.empty()));
    }

    /** The rows of a query, or of the body of one without parameters. */
    String rows(String gq, @Nullable Object... parameters) {
        QueryAnswer answer = run(gq, parameters);
        assertThat(answer.warnings()).as(gq).isEmpty();
        return answer.rows().toString();
    }
}
