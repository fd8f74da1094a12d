package dev.hedgerow.api;

import dev.hedgerow.api.Endpoint.Site;
import java.util.Optional;

/** Schemas and their migrations. */
public interface SchemaEndpoints {

    /** Shows the schema of a view. {@code Accept: text/plain} gets only its text. */
    Endpoint<ShowSchemaRequest, Schema> SHOW_SCHEMA =
            Endpoint.get("/v1/graphs/{graph}/schema", ShowSchemaRequest.class, Schema.class)
                    .orAs("text/plain", String.class);

    /**
     * The request of {@link #SHOW_SCHEMA}.
     *
     * @param at a view: a branch, a commit or a time. Default: {@code main}.
     * @param counts whether the answer has the number of nodes or relationships of each type, and
     *     for an open graph the types in use
     */
    record ShowSchemaRequest(String graph, Optional<String> at, boolean counts) {}

    /** Plans the migration of a branch to a schema. Changes nothing. */
    Endpoint<SchemaRequest, Schema.Plan> PLAN_SCHEMA =
            Endpoint.post("/v1/graphs/{graph}/schema/plan", SchemaRequest.class, Schema.Plan.class)
                    .readOnly();

    record SchemaRequest(String graph, Schema.ChangeSchema body) {}

    /**
     * Migrates a branch to a schema, as an operation. One that only adds types and properties has
     * ended with the response, unless it has to wait for another. Reads and writes continue. If the
     * migration is impossible, the response is the problem {@code schema_invalid} with the reasons.
     * The status is 200 if the branch already follows this schema.
     */
    Endpoint<SchemaRequest, Schema.Plan> APPLY_SCHEMA =
            Endpoint.post("/v1/graphs/{graph}/schema/apply", SchemaRequest.class, Schema.Plan.class)
                    .withStatus(202, 200);

    /**
     * Plans a schema or a directory of migrations for many graphs, a page at a time, and groups
     * them by plan. Changes nothing.
     */
    Endpoint<Schema.ChangeGraphs, Schema.GraphPlans> PLAN_SCHEMAS =
            Endpoint.post("/v1/schema/plan", Schema.ChangeGraphs.class, Schema.GraphPlans.class)
                    .readOnly()
                    .at(Site.ALL_CELLS);

    /**
     * Applies a schema, or a directory of migrations and stored queries, to all graphs whose names
     * match, as one operation. Each graph gets each migration once. A graph that cannot be migrated
     * does not stop the others, but the operation then fails. Its output has the numbers of graphs,
     * and the failures by reason. After a failure or a cancellation, the same request continues.
     */
    Endpoint<Schema.ChangeGraphs, Operation> APPLY_SCHEMAS =
            Endpoint.post("/v1/schema/apply", Schema.ChangeGraphs.class, Operation.class)
                    .withStatus(202);
}
