package dev.hedgerow.columns;

import dev.hedgerow.columns.read.RawValues;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.ColumnType;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.QueryLimits;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HashKey;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.Values;
import dev.hedgerow.search.SearchIndexes;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the expressions of {@code @convert} as a query would, with the values that it would
 * see.
 */
public final class CypherExpressions implements Schemas.Expressions {
    /** A query reaches a checkpoint after 4,096 steps, so these take about a second of CPU time. */
    private static final int ROW_CHECKPOINTS_MAX = 5_000;

    private static final Duration ROW_WAIT_MAX = Duration.ofHours(1);
    private static final long ROW_BYTES_MAX = 16 << 20;

    private final Cypher cypher;
    private final GraphData empty =
            new TablesGraph(
                    new GraphTables(
                            new Schema(0, 1, List.of(), List.of(), List.of()),
                            new HashKey(0, 0),
                            List.of(),
                            List.of()),
                    SearchIndexes.OfGraph.NONE);

    public CypherExpressions(Environment environment) {
        // A merge converts a row again, and must get the same value. Plain uses of the time are
        // refused; this covers the rest, such as the offset of a zone for a time without a date.
        cypher = new Cypher(environment.withTime(InstantSource.fixed(Instant.EPOCH)));
    }

    @Override
    public Schemas.Expression compile(String text, EntityType input, Property result) {
        try {
            Set<String> names = cypher.variables(text);
            List<Property> inputs =
                    input.properties().stream()
                            .filter(each -> names.contains(each.name()))
                            .toList();
            var query = new StringBuilder();
            for (int i = 0; i < inputs.size(); i++) {
                query.append(i == 0 ? "WITH" : ",")
                        .append(
                                " $p%d AS `%s`"
                                        .formatted(i, inputs.get(i).name().replace("`", "``")));
            }
            return new Compiled(
                    cypher.prepare(query + "\nRETURN " + text + "\nAS value", empty),
                    inputs,
                    result,
                    empty);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.CYPHER_INVALID) {
                throw e;
            }
            var violation =
                    new Violation(
                            input.name() + "." + result.name(),
                            sentence(e),
                            "use the property names from before the change as variables");
            throw HedgerowException.refused(
                    Failure.SCHEMA_INVALID,
                    "The expression of @convert is invalid: " + text,
                    List.of(violation));
        }
    }

    /** The message without its position, which is that in our query. */
    private static String sentence(HedgerowException e) {
        return String.valueOf(e.getMessage())
                .lines()
                .findFirst()
                .orElse("")
                .replaceFirst("(?i)^line \\d+, column \\d+: ", "")
                .replaceFirst("\\.$", "");
    }

    /**
     * Yields to other work. Whether a row converts must not depend on that work, so its memory is
     * not charged, and its limit counts checkpoints instead of time.
     */
    private static final class RowAccount implements ResourceAccount {
        private final ResourceAccount caller = ResourceAccount.current();
        private int checkpoints;

        RowAccount() {
            caller.checkpoint();
        }

        @Override
        public void reserve(long bytes) {}

        @Override
        public void release(long bytes) {}

        @Override
        public void checkpoint() {
            if (++checkpoints > ROW_CHECKPOINTS_MAX) {
                throw HedgerowException.of(
                        Failure.LIMIT_EXCEEDED,
                        "it exceeds the limit of about 20 million steps for one row");
            }
            caller.checkpoint();
        }
    }

    private record Compiled(
            PreparedQuery query, List<Property> inputs, Property result, GraphData graph)
            implements Schemas.Expression {
        @Override
        public Values.Outcome evaluate(List<@Nullable Object> values) {
            var parameters = new HashMap<String, @Nullable Object>();
            for (int i = 0; i < inputs.size(); i++) {
                Object value = values.get(i);
                parameters.put(
                        "p" + i,
                        value == null ? null : new ColumnType(inputs.get(i).type()).visible(value));
            }
            var answer = new ArrayList<@Nullable Object>(1);
            var account = new RowAccount();
            try {
                query.run(
                        graph,
                        parameters,
                        new QueryLimits(ROW_WAIT_MAX, ROW_BYTES_MAX, new Cancellation(), account),
                        answer::addAll);
            } catch (HedgerowException e) {
                // If a checkpoint has stopped the work, this one does too: the row is not at fault.
                ResourceAccount.current().checkpoint();
                return refused("the expression fails: " + sentence(e));
            }
            Object raw = RawValues.of(result.type(), answer.getFirst());
            if (raw != null) {
                return Values.typed(result, raw, "");
            }
            return new Values.Typed(null);
        }

        private Values.Outcome refused(String problem) {
            return new Values.Refused(new Violation("", result.name() + ": " + problem));
        }
    }
}
