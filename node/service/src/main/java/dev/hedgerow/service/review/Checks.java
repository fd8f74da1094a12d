package dev.hedgerow.service.review;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Comparison;
import dev.hedgerow.query.Queries;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.GraphQueryUseCases.Kind;
import dev.hedgerow.service.GraphQueryUseCases.SavedQuery;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.access.Authorizer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the checks of a graph on a state that is about to be merged or released. */
public final class Checks {
    private static final int REASON_MAX = 1_000;
    private static final Pattern WORD_BORDER = Pattern.compile("[^\\p{L}\\p{N}_]+");

    private final Queries queries;
    private final Authorizer authorizer;

    public Checks(Queries queries, Authorizer authorizer) {
        this.queries = queries;
        this.authorizer = authorizer;
    }

    /**
     * The names of the checks that have rows on the second version, or cannot run on it.
     *
     * @param versions empty if the state does not fit into memory, so that no check can run
     */
    public List<String> failed(
            Principal principal,
            Graph graph,
            Optional<Comparison.Versions> versions,
            List<SavedQuery> all) {
        return all.stream()
                .filter(query -> query.kind() == Kind.CHECK)
                .filter(query ->
                        versions.map(each -> fails(principal, graph, each, query)).orElse(true))
                .map(SavedQuery::name)
                .toList();
    }

    private boolean fails(
            Principal principal, Graph graph, Comparison.Versions versions, SavedQuery check) {
        try {
            return queries.hasRows(graph, versions, ReviewEffects.request(principal, check));
        } catch (HedgerowException e) {
            if (e.failure() == Failure.OVERLOADED || e.failure() == Failure.CANCELLED) {
                throw e;
            }
            return true;
        }
    }

    /**
     * The names of the checks that a merge adds, alters or removes, or that mention a name to which
     * it gives another meaning.
     *
     * @param all the queries of the target branch
     */
    static List<String> changed(MergePreview merge, List<SavedQuery> all) {
        Set<String> names = new HashSet<>();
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
                        all.stream()
                                .filter(query -> query.kind() == Kind.CHECK)
                                .filter(query -> mentions(query, names))
                                .map(SavedQuery::name))
                .distinct()
                .toList();
    }

    private static boolean mentions(SavedQuery query, Set<String> names) {
        String cypher = query.text();
        return WORD_BORDER.splitAsStream(cypher).anyMatch(names::contains)
                || names.stream()
                        .anyMatch(name -> cypher.contains("`" + name.replace("`", "``") + "`"));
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
                    "The reason has at most %,d characters".formatted(REASON_MAX));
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
            List<String> failed,
            String reason,
            String subject,
            String remedy) {
        if (failed.isEmpty()) {
            return;
        }
        if (!reason.isEmpty()) {
            authorizer.check(principal, AccessLevel.ADMINISTER, "proceed although a check fails");
            return;
        }
        throw HedgerowException.of(
                Failure.CHECK_FAILED,
                "%s fails %s; nothing was changed. Correct the branch, or %s, which needs the right to administer."
                        .formatted(subject, String.join(", ", failed), remedy),
                Map.of("checks", failed));
    }
}
