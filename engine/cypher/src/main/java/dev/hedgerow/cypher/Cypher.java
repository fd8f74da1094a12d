package dev.hedgerow.cypher;

import dev.hedgerow.cypher.apoc.Apoc;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Definition;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.ast.Statement;
import dev.hedgerow.cypher.batch.BatchedQuery;
import dev.hedgerow.cypher.gds.Gds;
import dev.hedgerow.cypher.gq.GqFile;
import dev.hedgerow.cypher.optimizer.Statistics;
import dev.hedgerow.cypher.parser.CypherParser;
import dev.hedgerow.cypher.parser.QueryMode;
import dev.hedgerow.cypher.plan.QueryPlanner;
import dev.hedgerow.cypher.plan.QueryPlanner.Planned;
import dev.hedgerow.cypher.procedure.CsvProcedure;
import dev.hedgerow.cypher.procedure.EmbedProcedure;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.Procedures;
import dev.hedgerow.cypher.semantic.CommandCalls;
import dev.hedgerow.cypher.semantic.FlowAnalysis;
import dev.hedgerow.cypher.semantic.QueryAnalyzer;
import dev.hedgerow.cypher.semantic.Warnings;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.kernel.ResourceAccount;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The entry point of the Cypher engine: parses, analyses and plans queries. Thread-safe. */
public final class Cypher {
    private static final Duration PREPARATION = Duration.ofSeconds(10);

    private static final String TYPICAL =
            "MATCH (a {b: 1})-[c]->(d) WHERE a.b > 1 RETURN count(*) AS e ORDER BY e LIMIT 1";

    /**
     * About the bytes of the parse tree for each character, and for the most tokens that a query
     * can have.
     */
    private static final int TREE_BYTES = 64;

    private static final long TREE_BYTES_MAX = 32 << 20;

    private final Environment environment;
    private final Procedures procedures;

    /**
     * @param environment its clock decides about deadlines and the present time
     */
    public Cypher(Environment environment) {
        this(environment, CsvSource.NONE, Embedder.NONE);
    }

    /** An engine whose queries can use {@code LOAD CSV} and {@code hedgerow.embed}. */
    public Cypher(Environment environment, CsvSource files, Embedder embedder) {
        this(
                environment,
                Procedures.STANDARD
                        .with(CsvProcedure.of(files))
                        .with(Apoc.loadJson(files))
                        .with(EmbedProcedure.of(embedder)));
    }

    Cypher(Environment environment, Procedures procedures) {
        this.environment = environment;
        this.procedures = procedures;
    }

    /** The language of a query. */
    public enum Language {
        CYPHER,
        /** Edition 2 of OmniGraph's {@code .gq}; the text declares exactly one query. */
        GQ2
    }

    /**
     * The queries of a {@code .gq} file of edition 2; at least one.
     *
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID for a syntax error
     */
    public static List<Declaration> declarations(String gq) {
        try (var memory = new MemoryReservation()) {
            memory.accept(planBytes(gq) / 2);
            return GqFile.declarations(gq);
        }
    }

    /**
     * The database that a statement names with a {@code USE} at its beginning. The rest of the text
     * is not read.
     */
    public static Optional<String> database(String text) {
        return QueryMode.database(text);
    }

    /**
     * Whether a statement can use a {@link ProjectionCatalog}, so that it must run where that is.
     */
    public static boolean mayUseProjections(String text) {
        return Gds.occursIn(text);
    }

    /** A statement as logs and lists may show it. */
    public static String withoutPassword(String text) {
        return CypherParser.withoutPassword(text);
    }

    /** Loads the grammar. Otherwise the first query does, which takes about a second. */
    public void loadGrammar() {
        // The text is our own, and a slow machine must not end its thread with an exception.
        var deadline = environment.clock().deadline(Duration.ofDays(1));
        var _ =
                CypherParser.parse(
                        TYPICAL, new Budget(environment.clock(), deadline, Long.MAX_VALUE));
    }

    /**
     * The names of the parameters in a query, in their order. The rest of the text can have errors.
     */
    public List<String> parameters(String text) {
        var deadline = environment.clock().deadline(PREPARATION);
        return CypherParser.parameters(
                text, new Budget(environment.clock(), deadline, Long.MAX_VALUE));
    }

    /**
     * The variables of an expression whose value depends on nothing else.
     *
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID if the text is not one
     *     expression, or if it uses the graph, parameters, the present time or random numbers
     */
    public Set<String> variables(String expression) {
        var budget =
                new Budget(
                        environment.clock(),
                        environment.clock().deadline(PREPARATION),
                        Long.MAX_VALUE);
        if (!(CypherParser.parse("RETURN " + expression + "\nAS value", budget).statement()
                        instanceof Query query)
                || query.parts().size() != 1
                || query.parts().getFirst().clauses().size() != 1
                || !(query.parts().getFirst().clauses().getFirst()
                        instanceof Clause.Return(Projection only))
                || only.items().size() != 1
                || only.all()
                || only.distinct()) {
            throw CypherError.UNSUPPORTED.at(
                    Position.START,
                    "Expected a single expression. Remove any clauses, DISTINCT, '*' or further comma-separated items.");
        }
        Expression parsed = only.items().getFirst().expression();
        if (ExpressionTree.contains(parsed, Cypher::isImpure)) {
            throw CypherError.UNSUPPORTED.at(
                    Position.START,
                    "The value must not depend on other rows, parameters, the current time or random numbers.");
        }
        return ExpressionTree.outerVariables(parsed);
    }

    private static boolean isImpure(Expression part) {
        return switch (part) {
            case Expression.Parameter _,
                    Expression.Subquery _,
                    Expression.PatternComprehension _,
                    Expression.CountAll _ ->
                    true;
            case Expression.FunctionCall call -> isImpure(call.name(), call.arguments().size());
            default -> false;
        };
    }

    private static boolean isImpure(String function, int arguments) {
        return function.matches(
                        "rand|randomuuid|gds\\..*|apoc\\.(create|cypher|date|node)\\..*|timestamp|.*\\.(realtime|statement|transaction)")
                || (arguments == 0 && function.matches("date|(local)?(date)?time"))
                || (arguments == 1 && function.endsWith(".truncate"));
    }

    /**
     * Prepares a query.
     *
     * @param graph gives the names for the check, and the sizes for the plan
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID with the place of the error
     */
    public PreparedQuery prepare(String text, GraphData graph) {
        return prepare(
                text,
                Language.CYPHER,
                graph,
                Set.of(),
                environment.clock().deadline(PREPARATION),
                ResourceAccount.UNLIMITED);
    }

    /**
     * Prepares a query before a deadline, because reading and planning a long text takes long.
     *
     * @param blanks the parameters that will be null or empty, which usually turns off an optional
     *     filter like {@code $x IS NULL OR n.p = $x}. The plan is correct for any values.
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID with the place of the error;
     *     DEADLINE_EXCEEDED; CANCELLED
     */
    public PreparedQuery prepare(
            String text,
            Language language,
            GraphData graph,
            Set<String> blanks,
            Deadline deadline,
            ResourceAccount account) {
        return prepare(
                parse(text, language, graph.vocabulary(), deadline, account),
                graph,
                blanks,
                deadline,
                account);
    }

    /** The same for a query that is already parsed. */
    public PreparedQuery prepare(
            Parsed parsed,
            GraphData graph,
            Set<String> blanks,
            Deadline deadline,
            ResourceAccount account) {
        if (parsed.statement instanceof Definition definition) {
            return new PreparedQuery(
                    Planned.NOTHING,
                    definition,
                    null,
                    Warnings.NONE,
                    parsed.mode,
                    origin(parsed.source, Set.of(), PropertyFlow.NONE));
        }
        return budgeted(
                parsed.source.text(),
                deadline,
                account,
                budget ->
                        prepare(
                                parsed.statement,
                                parsed.mode,
                                parsed.source,
                                graph,
                                new Statistics(graph, blanks, budget),
                                budget));
    }

    /** An immutable syntax tree. That of a Cypher text can be planned for any graph. */
    public static final class Parsed {
        private final Statement statement;
        private final QueryMode mode;
        private final Source source;

        private Parsed(Statement statement, QueryMode mode, Source source) {
            this.statement = statement;
            this.mode = mode;
            this.source = source;
        }
    }

    /**
     * Parses a query.
     *
     * @param vocabulary only {@code .gq} is translated with it
     * @throws dev.hedgerow.kernel.HedgerowException those of {@link #prepare}
     */
    public Parsed parse(
            String text,
            Language language,
            GraphVocabulary vocabulary,
            Deadline deadline,
            ResourceAccount account) {
        return budgeted(
                text,
                deadline,
                account,
                budget -> {
                    if (language == Language.GQ2) {
                        return new Parsed(
                                GqFile.translate(text, vocabulary, budget),
                                QueryMode.RUN,
                                new Source(text, List.of(), List.of()));
                    }
                    QueryMode.Text parts = QueryMode.of(text);
                    CypherParser.Parsed parsed = CypherParser.parse(parts.query(), budget);
                    return new Parsed(
                            CommandCalls.recognized(parsed.statement(), procedures),
                            parts.mode(),
                            new Source(text, parsed.databases(), parsed.parameters()));
                });
    }

    /**
     * Checks a query against a schema, without a plan.
     *
     * @return the type of each property that it uses, by a name such as {@code Person.age}, as far
     *     as its patterns show the labels
     * @throws dev.hedgerow.kernel.HedgerowException those of {@link #prepare}
     */
    public Map<String, String> analyze(
            String text,
            Language language,
            GraphVocabulary vocabulary,
            Deadline deadline,
            ResourceAccount account) {
        Statement statement = parse(text, language, vocabulary, deadline, account).statement;
        return budgeted(
                text,
                deadline,
                account,
                budget ->
                        statement instanceof Definition
                                ? Map.of()
                                : QueryAnalyzer.check(
                                                statement.query(), vocabulary, procedures, budget)
                                        .properties()
                                        .types(vocabulary));
    }

    /**
     * Whether a statement runs completely inside its transaction. Commands, batches, {@code
     * EXPLAIN}, {@code PROFILE} and {@code USE} do not count.
     *
     * @throws dev.hedgerow.kernel.HedgerowException those of {@link #prepare}
     */
    public boolean isTransactional(
            String text, GraphVocabulary vocabulary, ResourceAccount account) {
        Deadline deadline = environment.clock().deadline(PREPARATION);
        Parsed parsed = parse(text, Language.CYPHER, vocabulary, deadline, account);
        if (parsed.statement instanceof Definition
                || parsed.mode != QueryMode.RUN
                || !parsed.source.databases().isEmpty()) {
            return false;
        }
        Query query = parsed.statement.query();
        var analysis =
                budgeted(
                        text,
                        deadline,
                        account,
                        budget -> QueryAnalyzer.check(query, vocabulary, procedures, budget));
        return analysis.batches().isEmpty()
                && Set.of(Procedure.Mode.READ, Procedure.Mode.WRITE).containsAll(analysis.calls());
    }

    /** About the bytes of the parse tree of a query, and also those of its plan. */
    public static long planBytes(String text) {
        return Math.min(TREE_BYTES_MAX, (long) TREE_BYTES * text.length());
    }

    /**
     * @param databases the names after {@code USE}
     * @param parameters those that a run must have
     */
    private record Source(
            String text, List<String> databases, List<Expression.Parameter> parameters) {}

    private PreparedQuery.Origin origin(
            Source source, Set<Procedure.Mode> calls, PropertyFlow flow) {
        return new PreparedQuery.Origin(
                environment,
                procedures,
                source.text(),
                source.databases(),
                source.parameters(),
                calls,
                flow);
    }

    private <T> T budgeted(
            String text, Deadline deadline, ResourceAccount account, Function<Budget, T> phase) {
        var budget =
                new Budget(
                        environment.clock(), deadline, Long.MAX_VALUE, new Cancellation(), account);
        long treeBytes = planBytes(text);
        account.reserve(treeBytes);
        try {
            return phase.apply(budget);
        } catch (StackOverflowError _) {
            throw CypherError.UNSUPPORTED.at(Position.START, "The query is nested too deeply.");
        } catch (HedgerowException e) {
            throw CypherError.placed(e, Position.START);
        } finally {
            account.release(treeBytes);
        }
    }

    private PreparedQuery prepare(
            Statement statement,
            QueryMode mode,
            Source source,
            GraphData graph,
            Statistics statistics,
            Budget budget) {
        QueryAnalyzer.Analysis analysis =
                QueryAnalyzer.check(statement.query(), graph.vocabulary(), procedures, budget);
        Query query = analysis.coercions().applyTo(statement.query());
        PropertyFlow flow = FlowAnalysis.of(query, false);
        BatchedQuery batches = null;
        if (!analysis.batches().isEmpty()) {
            if (mode == QueryMode.PROFILE) {
                throw CypherError.UNSUPPORTED.at(
                        Position.START,
                        "PROFILE does not support IN TRANSACTIONS, or procedures with transactions of their own. Use EXPLAIN.");
            }
            batches =
                    new BatchedQuery(
                            query.parts().getFirst().clauses(),
                            analysis.batches(),
                            clauses ->
                                    new PreparedQuery(
                                            QueryPlanner.plan(
                                                    new Query(
                                                            List.of(new Query.Part(clauses)),
                                                            false),
                                                    statistics,
                                                    procedures,
                                                    budget),
                                            null,
                                            null,
                                            Warnings.NONE,
                                            QueryMode.RUN,
                                            origin(
                                                    new Source(source.text(), List.of(), List.of()),
                                                    Set.of(),
                                                    flow)));
        }
        return new PreparedQuery(
                QueryPlanner.plan(query, statistics, procedures, budget),
                null,
                batches,
                statement instanceof Statement.Hinted hinted
                        ? analysis.warnings().withHint(hinted.firstHint())
                        : analysis.warnings(),
                mode,
                origin(source, analysis.calls(), flow));
    }
}
