package dev.hedgerow.cypher.ast;

import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Subscript;
import dev.hedgerow.cypher.ast.Expression.Variable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A clause of a query. */
public sealed interface Clause {
    record Match(
            boolean optional, List<Pattern> patterns, @Nullable Expression where, Position position)
            implements Clause {
        public Match {
            patterns = List.copyOf(patterns);
        }
    }

    record Unwind(Expression list, Variable variable) implements Clause {}

    record With(Projection projection, @Nullable Expression where) implements Clause {}

    /** {@code RETURN}, or {@code FINISH} if the projection has no columns. */
    record Return(Projection projection) implements Clause {
        public boolean isFinish() {
            return !projection.all() && projection.items().isEmpty();
        }
    }

    record Create(List<Pattern> patterns) implements Clause {
        public Create {
            patterns = List.copyOf(patterns);
        }
    }

    record Merge(Pattern pattern, List<SetItem> onCreate, List<SetItem> onMatch) implements Clause {
        public Merge {
            onCreate = List.copyOf(onCreate);
            onMatch = List.copyOf(onMatch);
        }
    }

    /** {@code SET}, or {@code REMOVE}, which assigns null and removes labels. */
    record SetProperties(List<SetItem> items) implements Clause {
        public SetProperties {
            items = List.copyOf(items);
        }
    }

    /**
     * @param detach whether relationships of the deleted nodes are deleted too
     */
    record Delete(boolean detach, List<Expression> entities, Position position) implements Clause {
        public Delete {
            entities = List.copyOf(entities);
        }
    }

    record Foreach(Variable variable, Expression list, List<Clause> clauses) implements Clause {
        public Foreach {
            clauses = List.copyOf(clauses);
        }
    }

    /**
     * {@code CALL { … }}.
     *
     * @param scope the imported variables; null when the subquery imports them with its first
     *     {@code WITH}
     * @param importsAll whether {@code CALL (*)} imports every variable
     */
    record CallSubquery(
            Query query,
            @Nullable List<Variable> scope,
            boolean importsAll,
            boolean optional,
            Position position)
            implements Clause {}

    /**
     * {@code CALL name(…) YIELD …}.
     *
     * @param name with its namespace
     * @param arguments null when the call takes them from the parameters
     * @param yields null without {@code YIELD}; empty for {@code YIELD -}
     * @param yieldsAll whether {@code YIELD *} was written
     */
    record CallProcedure(
            String name,
            @Nullable List<Expression> arguments,
            @Nullable List<Yield> yields,
            boolean yieldsAll,
            @Nullable Expression where,
            Position position)
            implements Clause {}

    /**
     * {@code CALL { … } IN TRANSACTIONS}.
     *
     * @param rows of each batch
     * @param concurrency the most batches that may run at a time
     * @param retrySeconds for how long a batch is repeated after transient errors
     * @param status the variable of {@code REPORT STATUS}
     */
    record InTransactions(
            CallSubquery call,
            Expression rows,
            Expression concurrency,
            Expression retrySeconds,
            OnError onError,
            @Nullable Variable status)
            implements Clause {
        /** What follows a batch that fails. */
        public enum OnError {
            CONTINUE,
            BREAK,
            FAIL
        }
    }

    /** A result column of a procedure and the variable that gets its values. */
    record Yield(String column, Variable variable) {}

    /** A change of {@code SET} or {@code REMOVE}. */
    sealed interface SetItem {
        /** Adjacent assignments to one entity. All values are computed before the first is set. */
        record Assignments(List<Assignment> assignments) implements SetItem {
            public Assignments {
                assignments = List.copyOf(assignments);
            }
        }

        /**
         * @param target a {@link PropertyAccess}, or a {@link Subscript} for a computed name
         */
        record Assignment(Expression target, Expression value) {
            public Expression entity() {
                return target instanceof Subscript computed
                        ? computed.target()
                        : ((PropertyAccess) target).target();
            }

            public Expression name() {
                return target instanceof Subscript computed
                        ? computed.index()
                        : new Expression.Literal(((PropertyAccess) target).property());
            }
        }

        /**
         * @param replace whether properties that the map does not have are removed
         */
        record AllProperties(Variable target, Expression value, boolean replace)
                implements SetItem {}

        /**
         * @param labels each gives a name or a list of names
         */
        record Labels(Variable target, List<Expression> labels, boolean add) implements SetItem {
            public Labels {
                labels = List.copyOf(labels);
            }
        }
    }
}
