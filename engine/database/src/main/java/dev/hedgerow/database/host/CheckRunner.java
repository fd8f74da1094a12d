package dev.hedgerow.database.host;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.SchemaRules;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.database.host.SavedQuery.Kind;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CarriedMigrations;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.query.Comparison;
import dev.hedgerow.query.Queries;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schema.EmbeddedProperty;
import dev.hedgerow.schema.SchemaStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the checks of a graph on a state that is about to be merged or released. */
public final class CheckRunner {
    /** A time limit would limit the size of a merge, so only a cancellation ends its preview. */
    private static final Duration UNLIMITED = Duration.ofDays(36_500);

    private static final String WORD = "[\\p{L}\\p{N}_]";

    private final Queries queries;

    CheckRunner(Queries queries) {
        this.queries = queries;
    }

    /**
     * What the checks have found on the merge of two commits.
     *
     * @param isFinal whether the merge is known to change rows, without conflicts or violations
     */
    public record Checked(
            CommitTimestamp from, CommitTimestamp into, CheckResult result, boolean isFinal) {}

    /**
     * Runs the checks of the target branch on the result of a merge of the newest commits. A
     * migration that has missed rows of the target fails like a check.
     */
    public Checked check(Origin origin, String account, Graph graph, MergeRequest merge) {
        Checked stored = storedChecks(origin, account, graph, merge);
        var failed = new ArrayList<>(stored.result().failed());
        for (String file : new CarriedMigrations(graph, merge).stale(stored.into())) {
            failed.add(
                    "migration %s (it has missed newer rows of %s: apply it on a new branch)"
                            .formatted(file, merge.into()));
        }
        var result =
                new CheckResult(failed, stored.result().notRun(), stored.result().isTransient());
        return new Checked(stored.from(), stored.into(), result, stored.isFinal());
    }

    private Checked storedChecks(Origin origin, String account, Graph graph, MergeRequest merge) {
        CommitTimestamp into = graph.head(merge.into());
        CommitTimestamp from = graph.sourceCommit(merge);
        List<SavedQuery> all = GraphQueries.all(graph, into);
        if (checks(all).isEmpty()) {
            return new Checked(from, into, CheckResult.PASSED, false);
        }
        try {
            return queries.run(
                    new Queries.Task(origin, account, graph.id(), "check", false),
                    CommitPolicy.READ_ONLY,
                    _ -> onResult(origin.actor(), account, graph, merge));
        } catch (HedgerowException e) {
            if (e.failure() != Failure.LIMIT_EXCEEDED) {
                throw e;
            }
            String reason = "The result of the merge does not fit into memory. " + e.getMessage();
            return new Checked(from, into, CheckResult.notRun(all, reason), false);
        }
    }

    private Checked onResult(String actor, String account, Graph graph, MergeRequest merge) {
        Comparison.Versions versions = queries.versions(graph, Optional.empty(), merge, UNLIMITED);
        MergePreview merged = versions.merge().orElseThrow();
        return new Checked(
                merged.from(),
                merged.into(),
                run(
                        actor,
                        account,
                        graph,
                        merge.into(),
                        versions,
                        GraphQueries.all(graph, merged.into())),
                merged.counts().total() > 0
                        && merged.inConflict() == 0
                        && merged.violations().isEmpty());
    }

    public static List<SavedQuery> checks(List<SavedQuery> all) {
        return all.stream().filter(query -> query.kind() == Kind.CHECK).toList();
    }

    /**
     * Runs the checks among some queries on the second version. The first is their base.
     *
     * @param branch that has the queries
     */
    public CheckResult run(
            String actor,
            String account,
            Graph graph,
            String branch,
            Comparison.Versions versions,
            List<SavedQuery> all) {
        var failed = new ArrayList<String>();
        var notRun = new LinkedHashMap<String, String>();
        Set<String> incomplete = incompleteVectors(versions.to());
        var isTransient = new AtomicBoolean();
        var dbms =
                new Dbms() {
                    @Override
                    public void checkReadsHistory(boolean isOnlyBase) {
                        isTransient.compareAndSet(false, !isOnlyBase);
                    }
                };
        Branch of = graph.branch(branch);
        Predicate<SavedQuery> mayRun = mayRun(actor, graph, of);
        for (SavedQuery check : checks(all)) {
            try {
                if (!mayRun.test(check)) {
                    isTransient.set(true);
                    notRun.put(
                            check.name(),
                            "The check was defined by %s on %s, and does not run for other callers"
                                    .formatted(of.actor(), branch));
                } else if (mentions(check, incomplete)) {
                    isTransient.set(true);
                    notRun.put(
                            check.name(), "It reads vectors that are not computed yet: try again");
                } else if (!queries.hasRows(graph, versions, check.request(account).from(dbms))) {
                    queries.requirePossible(graph, versions, check.request(account));
                    continue;
                }
            } catch (HedgerowException e) {
                if (e.failure() == Failure.CANCELLED
                        || (e.failure() == Failure.OVERLOADED && !e.has(Reason.MEMORY_MAX))) {
                    throw e;
                }
                // The result of the merge holds memory too, so a retry need not help.
                boolean lacksMemory = e.failure() == Failure.OVERLOADED;
                isTransient.compareAndSet(false, lacksMemory);
                notRun.put(
                        check.name(),
                        lacksMemory
                                ? "It does not fit into the working memory left by the merge and other queries: try again,"
                                        + " or merge fewer rows"
                                : String.valueOf(e.getMessage()).replaceFirst("\\.$", ""));
            }
            failed.add(check.name());
        }
        return new CheckResult(failed, notRun, isTransient.get());
    }

    /** Of the checks on an agent's branch, others run only those that main has too. */
    private static Predicate<SavedQuery> mayRun(String actor, Graph graph, Branch branch) {
        if (!branch.rules().isPrivate()
                || branch.rules().isProtected()
                || branch.actor().equals(actor)) {
            return _ -> true;
        }
        Function<SavedQuery, List<Object>> work =
                check -> List.of(check.language(), check.text(), check.parameters(), check.name());
        Set<List<Object>> accepted =
                checks(GraphQueries.all(graph, graph.head(Branch.MAIN))).stream()
                        .map(work)
                        .collect(Collectors.toSet());
        return check -> accepted.contains(work.apply(check));
    }

    /** The properties whose vectors are still being computed, and their indexes. */
    private Set<String> incompleteVectors(GraphVersion version) {
        var names = new HashSet<String>();
        for (GraphVersion.MissingVectors missing : version.missingVectors()) {
            if (queries.hasModel(missing.property().model())) {
                names.addAll(names(version.schema(), missing.property()));
            }
        }
        return names;
    }

    private static List<String> names(Schema schema, EmbeddedProperty computed) {
        String property = computed.vector();
        return Stream.concat(
                        Stream.of(property),
                        SchemaRules.labelRules(schema).stream()
                                .filter(rule ->
                                        rule.kind().isSearch()
                                                && rule.properties().contains(property))
                                .map(LabelRule::name))
                .toList();
    }

    /** The search indexes and computed vectors, each with the names by which a query reaches it. */
    private static Map<Object, List<String>> searched(Schema schema) {
        var all = new HashMap<Object, List<String>>();
        for (LabelRule rule : SchemaRules.labelRules(schema)) {
            if (rule.kind().isSearch()) {
                all.put(
                        rule,
                        Stream.concat(Stream.of(rule.name()), rule.properties().stream()).toList());
            }
        }
        Stream.<EntityType>concat(schema.nodes().stream(), schema.edges().stream())
                .forEach(type ->
                        type.shape()
                                .computedVectors()
                                .forEach(each ->
                                        all.put(
                                                List.of(
                                                        type.number(),
                                                        each.vector().number(),
                                                        each.source().number(),
                                                        each.model()),
                                                names(schema, EmbeddedProperty.of(type, each)))));
        return all;
    }

    /**
     * The names of the checks that a merge adds, alters or removes, or that mention a name to which
     * it gives another meaning.
     *
     * @param before the schema of the target branch
     * @param all the queries of the target branch
     */
    public static List<String> changed(MergePreview merge, Schema before, List<SavedQuery> all) {
        Set<String> names = new HashSet<>();
        if (!merge.schemaSteps().isEmpty()) {
            Map<Object, List<String>> differing = searched(before);
            searched(merge.schema())
                    .forEach((part, its) -> differing.merge(part, its, (_, _) -> null));
            differing.values().forEach(names::addAll);
        }
        for (SchemaStep step : merge.schemaSteps()) {
            switch (step) {
                case SchemaStep.RenameType rename -> names.add(rename.before().declaredName());
                case SchemaStep.RenameProperty rename -> names.add(rename.before().name());
                case SchemaStep.DropType drop -> names.add(drop.type().declaredName());
                case SchemaStep.RemoveEnds remove -> names.add(remove.type().declaredName());
                case SchemaStep.DropProperty drop -> names.add(drop.property().name());
                case SchemaStep.ConvertProperty convert ->
                        convert.before().ifPresent(old -> names.add(old.name()));
                case SchemaStep.ChangeInterfaces change -> names.addAll(change.removed());
                default -> {}
            }
        }
        return Stream.concat(
                        merge.changes().stream()
                                .flatMap(change -> GraphQueries.changedCheck(change).stream()),
                        checks(all).stream()
                                .filter(query -> mentions(query, names))
                                .map(SavedQuery::name))
                .distinct()
                .toList();
    }

    /** Also in a parameter, and in any case, because `.gq` ignores that of relationship types. */
    private static boolean mentions(SavedQuery query, Set<String> names) {
        String text = query.text().replace("``", "`") + " " + query.parameters().values().values();
        return names.stream()
                .map(name -> "(?<!%s)%s(?!%s)".formatted(WORD, Pattern.quote(name), WORD))
                .anyMatch(word ->
                        Pattern.compile(word, Pattern.CASE_INSENSITIVE).matcher(text).find());
    }
}
