package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import dev.hedgerow.kernel.Violation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A graph's schema at a commit.
 *
 * @param text the schema in the schema language
 * @param open whether the graph takes any labels and properties. Then {@code nodes} and {@code
 *     edges} are what its entities look like, if {@code counts} was requested: each label, and each
 *     relationship type between two first labels.
 * @param searchable whether it has a full-text index or vectors, so a search needs no scan
 * @param counts the number of nodes or relationships by type
 * @param captions by label or relationship type, the property that gives its captions: the one in
 *     the rules of the graph, or else a conventional one such as {@code name}
 */
public record Schema(
        String graph,
        String branch,
        String commit,
        long version,
        String text,
        boolean open,
        boolean searchable,
        Map<String, String> captions,
        List<NodeType> nodes,
        List<EdgeType> edges,
        Optional<Map<String, Long>> counts) {

    /** A node type. Nodes of a type without a key have generated ids. */
    public record NodeType(
            String name,
            List<String> key,
            List<Property> properties,
            Optional<String> description) {}

    /**
     * The relationships of one type between two node types. A type with several ends is listed once
     * for each pair of them.
     *
     * @param name the name in rows, changes and counts: the relationship type, or {@code
     *     Source:TYPE:Target} if another pair or type has that name too
     * @param relationshipType the name in Cypher
     * @param multi whether parallel relationships have generated ids
     */
    public record EdgeType(
            String name,
            String relationshipType,
            boolean multi,
            List<String> key,
            List<Property> properties,
            Optional<String> description,
            String from,
            String to) {}

    /** A property with its type in the schema language. */
    public record Property(
            String name, String type, boolean nullable, Optional<String> description) {}

    /**
     * The migration of a branch to a schema.
     *
     * @param version the version that the branch follows
     * @param result the version after the migration
     * @param steps the steps of the migration. Empty if nothing changes.
     * @param details what the steps do to stored rows. Empty after a request to apply it.
     * @param refusals the first rows that prevent each step
     * @param brokenQueries the stored queries of the branch that no longer work after it, each with
     *     its name as the place. They do not prevent it. Absent: none, or after a request to apply
     *     it.
     * @param operation executes the migration, after a request to apply it
     */
    @SchemaName("SchemaPlan")
    public record Plan(
            String graph,
            String branch,
            long version,
            long result,
            List<String> steps,
            List<Step> details,
            List<Violation> refusals,
            Optional<List<Violation>> brokenQueries,
            Optional<Operation> operation) {}

    /**
     * One step of a migration.
     *
     * @param step its line in the plan
     * @param category {@code checked} and {@code converting} steps read all rows first. After a
     *     {@code soft drop}, only earlier commits have the values, and after a {@code hard drop}
     *     none.
     * @param rows the number of rows that it reads, rewrites or hides
     * @param obstacles the number of problems that prevent it
     * @param complete false if there were too many rows to search all for obstacles
     */
    @SchemaName("SchemaPlanStep")
    public record Step(
            String step,
            @Constraint(oneOf = {"additive", "checked", "converting", "soft drop", "hard drop"})
                    String category,
            long rows,
            long obstacles,
            boolean complete) {}

    /**
     * The graphs with the same plan. Without steps and refusals, they are up to date.
     *
     * @param brokenQueries the stored queries that no longer work after it. Absent: none.
     * @param graphs their names
     * @param confirmations what a changed source gives or takes only with {@code confirm}. Absent:
     *     nothing.
     */
    public record GraphPlan(
            List<String> steps,
            List<Violation> refusals,
            Optional<List<Violation>> brokenQueries,
            List<String> graphs,
            Optional<List<Violation>> confirmations) {
        /** The same plan for other graphs. */
        public GraphPlan of(List<String> others) {
            return new GraphPlan(steps, refusals, brokenQueries, others, confirmations);
        }
    }

    /**
     * The plans of a page of graphs. {@code next} is the position of the next page.
     *
     * @param next the {@code after} of the next page; absent on the last one
     */
    public record GraphPlans(List<GraphPlan> plans, Optional<String> next) {
        /** Groups graphs by their plans. */
        public static final class Groups {
            private final Map<GraphPlan, List<String>> names = new LinkedHashMap<>();

            public void add(GraphPlan plan) {
                names.computeIfAbsent(plan.of(List.of()), _ -> new ArrayList<>())
                        .addAll(plan.graphs());
            }

            /** The groups in the order in which they were found. */
            public List<GraphPlan> plans() {
                return names.entrySet().stream()
                        .map(each -> each.getKey().of(each.getValue()))
                        .toList();
            }
        }
    }

    /**
     * The output of an operation that migrated many graphs.
     *
     * @param unchanged the number of graphs that were up to date
     * @param failures the failed graphs, grouped by reason
     */
    public record Report(long changed, long unchanged, long failed, List<FailedGraphs> failures) {}

    /**
     * Graphs that could not be migrated for the same reason.
     *
     * @param graphs the names of the first ones
     */
    public record FailedGraphs(String reason, long count, List<String> graphs) {}

    /**
     * A request to change a schema. It has exactly one of {@code schema}, {@code addProperty},
     * {@code addRelationship} and {@code relax}.
     *
     * @param schema the text of a .pg file
     * @param on a branch. Default: {@code main}.
     * @param file the file name in error messages
     * @param ifVersion the change is rejected if the branch follows another version
     * @param allowDataLoss erases what the change drops from all history and all files, by a second
     *     operation that the output names. Requires the right to administer.
     */
    public record ChangeSchema(
            Optional<String> schema,
            Optional<String> on,
            Optional<String> file,
            Optional<Integer> ifVersion,
            Optional<Boolean> allowDataLoss,
            Optional<NewProperty> addProperty,
            Optional<NewRelationship> addRelationship,
            Optional<RelaxedRule> relax) {
        /** Replaces the whole schema. */
        public ChangeSchema(
                String schema,
                Optional<String> on,
                Optional<String> file,
                Optional<Integer> ifVersion,
                Optional<Boolean> allowDataLoss) {
            this(
                    Optional.of(schema),
                    on,
                    file,
                    ifVersion,
                    allowDataLoss,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /**
     * An optional property to add to the current schema of a typed graph.
     *
     * @param owner the node type or relationship type that gets it
     * @param type the type of its values, in the schema language
     */
    public record NewProperty(String owner, String name, String type) {}

    /**
     * A rule of the current schema of a typed graph to loosen.
     *
     * @param owner the node type or relationship type that has it
     * @param arguments its properties; for {@code card}, {@code out} or {@code in}; for {@code
     *     type}, a property and its wider type
     */
    public record RelaxedRule(
            String owner,
            @Constraint(oneOf = {"required", "unique", "range", "check", "card", "type"})
                    String rule,
            List<String> arguments) {}

    /**
     * A relationship type between two node types, to add to the current schema of a typed graph.
     */
    public record NewRelationship(String name, String from, String to) {}

    /**
     * A request to change many graphs. It has either {@code schema} or {@code files}.
     *
     * @param graphs a pattern of names, in which {@code *} stands for any characters
     * @param schema the text of a .pg file
     * @param file the file name in error messages
     * @param files the texts of a directory by relative path, such as {@code 001_shop.pg}, {@code
     *     002_fill.cypher} and {@code checks/priced.cypher}; at most 2,000 files and 2 MiB
     * @param on the branch of each graph. Default: {@code main}.
     * @param after for a plan, {@code next} of the previous page
     * @param upstream what the directory's {@code source.json} leaves open
     */
    public record ChangeGraphs(
            @Constraint(max = 100, examples = "cust/*") String graphs,
            Optional<String> schema,
            Optional<String> file,
            Optional<Map<String, String>> files,
            Optional<String> on,
            Optional<String> after,
            Optional<SourceParameters> upstream) {
        /** For a directory whose source needs no parameters. */
        public ChangeGraphs(
                String graphs,
                Optional<String> schema,
                Optional<String> file,
                Optional<Map<String, String>> files,
                Optional<String> on,
                Optional<String> after) {
            this(graphs, schema, file, files, on, after, Optional.empty());
        }

        public ChangeGraphs with(Optional<SourceParameters> other) {
            return new ChangeGraphs(graphs, schema, file, files, on, after, other);
        }

        public String source() {
            return file.filter(name -> !name.isEmpty()).orElse("schema");
        }
    }

    /**
     * The parameters of the {@code source.json} of a directory. With {@code where} or {@code
     * allRows}, the request names one graph, and creates it if it does not exist.
     *
     * @param address replaces that of the file
     * @param password the database password, for the graphs whose source changes; stored encrypted,
     *     and never returned. Default: that of the other sources with the address
     * @param where the graph's value of the file's {@code tenantColumn}. Default: each graph keeps
     *     its own, and one without a source gets none
     * @param allRows whether the graph gets the source of a file without a {@code tenantColumn}
     * @param confirm whether graphs may receive more than before, and lose properties and
     *     annotations
     */
    public record SourceParameters(
            Optional<String> address,
            Optional<String> password,
            Optional<Source.Filter> where,
            Optional<Boolean> allRows,
            Optional<Boolean> confirm) {
        public static final SourceParameters NONE =
                new SourceParameters(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());

        /** Whether they say which rows one graph gets. */
        public boolean namesRows() {
            return where.isPresent() || allRows.orElse(false);
        }

        @Override
        public String toString() {
            return List.of(address, where, allRows, confirm).toString();
        }
    }
}
