package dev.hedgerow.cypher.optimizer;

import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Clause.Match;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Pattern.RelationshipPattern;
import dev.hedgerow.cypher.ast.Projection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive {@code MATCH} clauses that are planned as one {@link QueryGraph}, also across a
 * {@code WITH} that only passes variables.
 *
 * @param matches the predicate of a {@code WITH} is a clause without patterns
 * @param end the index of the first clause after the group
 * @param kept the variables in scope afterwards; null if no {@code WITH} drops any
 */
public record MatchGroup(List<Match> matches, int end, @Nullable Set<String> kept) {
    private static final int CLAUSES_MAX = 16;

    /**
     * The longest group that begins with a {@code MATCH} that is not optional.
     *
     * @param isOuter whether a variable has a value before that clause
     */
    public static MatchGroup at(List<Clause> clauses, int first, Predicate<String> isOuter) {
        var group = new MatchGroup(List.of((Match) clauses.get(first)), first + 1, null);
        MatchGroup longer =
                first < TotalPredicates.firstDeletion(clauses.subList(0, first + 1)) ? group : null;
        while (longer != null
                && longer.end < clauses.size()
                && longer.matches.size() < CLAUSES_MAX) {
            Clause next = clauses.get(longer.end);
            longer = longer.plus(next, isOuter);
            group = longer != null && next instanceof Match ? longer : group;
        }
        return group;
    }

    private @Nullable MatchGroup plus(Clause clause, Predicate<String> isOuter) {
        if (clause instanceof Match match && !match.optional() && admits(match, isOuter)) {
            Set<String> visible = kept == null ? null : new HashSet<>(kept);
            if (visible != null) {
                variables(match).forEach(visible::add);
            }
            return plus(match, visible);
        }
        if (clause instanceof Clause.With(Projection projection, Expression where)
                && passesVariables(projection)) {
            var filter = new Match(false, List.of(), where, projection.position());
            Set<String> passed =
                    projection.items().stream()
                            .map(Projection.Item::name)
                            .collect(Collectors.toSet());
            return admits(filter, isOuter) ? plus(filter, projection.all() ? kept : passed) : null;
        }
        return null;
    }

    private MatchGroup plus(Match match, @Nullable Set<String> visible) {
        return new MatchGroup(
                Stream.concat(matches.stream(), Stream.of(match)).toList(), end + 1, visible);
    }

    private static boolean passesVariables(Projection projection) {
        return !projection.distinct()
                && projection.order().isEmpty()
                && projection.skip() == null
                && projection.limit() == null
                && projection.items().stream()
                        .allMatch(each ->
                                each.expression() instanceof Variable(String name, _)
                                        && name.equals(each.name()));
    }

    private static Stream<String> variables(Match match) {
        return match.patterns().stream().flatMap(Pattern::variables);
    }

    /** Whether every name means the same in one scope as it does clause by clause. */
    private boolean admits(Match next, Predicate<String> isOuter) {
        var mentioned = new HashSet<String>();
        var bound = new HashSet<String>();
        var entities = new HashSet<String>();
        for (Match match : matches) {
            mentioned.addAll(ReferencedVariables.of(match));
            variables(match).forEach(bound::add);
            for (Pattern pattern : match.patterns()) {
                pattern.nodes().forEach(each -> entities.add(each.variable()));
                pattern.relationships().stream()
                        .filter(each -> each.length() == null)
                        .forEach(each -> entities.add(each.variable()));
            }
        }
        Set<String> names = ReferencedVariables.of(next);
        boolean usesDropped =
                names.stream()
                        .anyMatch(name ->
                                kept != null
                                        && !kept.contains(name)
                                        && (bound.contains(name) || isOuter.test(name)));
        boolean usesPath =
                names.stream().anyMatch(name -> bound.contains(name) && !entities.contains(name));
        boolean capturesLocal =
                variables(next)
                        .anyMatch(name ->
                                mentioned.contains(name)
                                        && !bound.contains(name)
                                        && !isOuter.test(name));
        boolean matchesAgain =
                next.patterns().stream()
                        .flatMap(each -> each.relationships().stream())
                        .flatMap(RelationshipPattern::variables)
                        .anyMatch(bound::contains);
        mentioned.addAll(names);
        return !(usesDropped || usesPath || capturesLocal || matchesAgain)
                && !TotalPredicates.guardsConstants(next.where())
                && !mentioned.contains(ReferencedVariables.ALL)
                && !mentioned.contains(ReferencedVariables.RANDOM)
                && Stream.concat(matches.stream(), Stream.of(next))
                        .flatMap(each -> each.patterns().stream())
                        .noneMatch(Pattern::isSelected);
    }
}
