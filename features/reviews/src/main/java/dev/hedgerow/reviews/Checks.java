package dev.hedgerow.reviews;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.SchemaRules;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.stored.GraphQueries;
import dev.hedgerow.core.stored.SavedQuery;
import dev.hedgerow.core.stored.SavedQuery.Kind;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.query.Comparison;
import dev.hedgerow.query.Queries;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schema.EmbeddedProperty;
import dev.hedgerow.schema.SchemaStep;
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
public final class Checks {
    private static final int REASON_MAX = 1_000;
    private static final String WORD = "[\\p{L}\\p{N}_]";

    private final Queries queries;
    private final Authorizer authorizer;

    public Checks(Queries queries, Authorizer authorizer) {
        this.queries = queries;
        this.authorizer = authorizer;
    }

    /**
     * What the checks have found.
     *
     * @param failed the names of those that have not passed
     * @param notRun why some of these have no result, by name
     * @param isTransient whether another run on the same commits can differ: vectors are still
     *     computed, memory was short, a check reads further versions, or it runs only for its owner
     */
    public record Result(List<String> failed, Map<String, String> notRun, boolean isTransient) {
        public static final Result PASSED = new Result(List.of(), Map.of(), false);

        /** No check could run. */
        static Result notRun(List<SavedQuery> all, String reason) {
            var reasons = new LinkedHashMap<String, String>();
            checks(all).forEach(check -> reasons.put(check.name(), reason));
            return new Result(List.copyOf(reasons.keySet()), reasons, false);
        }

        /** The rest of a sentence that begins with what was checked. */
        public String verdict() {
            List<String> withRows =
                    failed.stream().filter(name -> !notRun.containsKey(name)).toList();
            var parts = new ArrayList<String>();
            if (!withRows.isEmpty()) {
                parts.add("fails " + String.join(", ", withRows));
            }
            notRun.entrySet().stream()
                    .collect(
                            Collectors.groupingBy(
                                    Map.Entry::getValue,
                                    LinkedHashMap::new,
                                    Collectors.mapping(
                                            Map.Entry::getKey, Collectors.joining(", "))))
                    .forEach((reason, names) ->
                            parts.add(
                                    "is not checked by %s, which could not run (%s)"
                                            .formatted(names, reason)));
            return String.join(" and ", parts);
        }
    }

    public static List<SavedQuery> checks(List<SavedQuery> all) {
        return all.stream().filter(query -> query.kind() == Kind.CHECK).toList();
    }

    /**
     * Runs the checks among some queries on the second version. The first is their base.
     *
     * @param branch that has the queries
     */
    public Result run(
            Principal principal,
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
        Predicate<SavedQuery> mayRun = mayRun(principal, graph, of);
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
                } else if (!queries.hasRows(
                        graph, versions, ReviewEffects.request(principal, check).from(dbms))) {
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
        return new Result(failed, notRun, isTransient.get());
    }

    /** Of the checks on an agent's branch, others run only those that main has too. */
    private static Predicate<SavedQuery> mayRun(Principal principal, Graph graph, Branch branch) {
        if (!branch.rules().isPrivate()
                || branch.rules().isProtected()
                || branch.actor().equals(principal.actor())) {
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
    static List<String> changed(MergePreview merge, Schema before, List<SavedQuery> all) {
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

    /**
     * The reason of a request to proceed although a check fails; empty if it gives none.
     *
     * @throws HedgerowException INVALID_REQUEST if it is too long
     */
    public static String reason(Optional<String> given) {
        String reason = given.orElse("").strip();
        if (reason.length() > REASON_MAX) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The reason must be at most %,d characters long".formatted(REASON_MAX));
        }
        return reason;
    }

    /**
     * Passes if no check has failed, or an administrator gives a reason.
     *
     * @param subject what was checked, at the start of a sentence
     * @param remedy how to give a reason
     * @throws HedgerowException CHECK_FAILED; FORBIDDEN
     */
    public void requirePassed(
            Principal principal,
            Graph graph,
            String branch,
            Result result,
            String reason,
            String subject,
            String remedy) {
        if (result.failed().isEmpty()) {
            return;
        }
        if (!reason.isEmpty()) {
            authorizer.checkBranch(
                    principal,
                    Privilege.ADMINISTER,
                    "proceed although a check fails",
                    graph.entry(),
                    branch);
            return;
        }
        throw HedgerowException.of(
                Failure.CHECK_FAILED,
                "%s %s; nothing was changed. Fix the cause, or %s, which needs the right 'administer'."
                        .formatted(subject, result.verdict(), remedy),
                result.notRun().isEmpty()
                        ? Map.of("checks", result.failed())
                        : Map.of("checks", result.failed(), "checksNotRun", result.notRun()));
    }
}
