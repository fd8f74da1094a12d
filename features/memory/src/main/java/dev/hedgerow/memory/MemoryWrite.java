package dev.hedgerow.memory;

import dev.hedgerow.api.Memory;
import dev.hedgerow.core.cypher.CypherResource;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.QueryRequest;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A validated request to remember or to forget. It reads what its request names, and then changes
 * that with one statement, which does nothing if one of these facts has changed meanwhile.
 */
abstract sealed class MemoryWrite permits Remember, Forget {
    /** The first clause of the statement. */
    static final String IF_UNCHANGED =
            """
            WITH $read AS read WHERE all(each IN read WHERE EXISTS {
              MATCH (f:Fact) WHERE elementId(f) = each[0] AND left(f.text, %d) = each[1] AND coalesce(f.scope, '') = each[2]
            })
            """
                    .formatted(Arguments.TEXT_MAX);

    private static final int ATTEMPTS = 10;

    /** The hits among which the copies of a text are, and the facts that resemble it. */
    private static final int NEIGHBOURS = 20;

    private static final String WITH_IDS =
            "UNWIND $ids AS each MATCH (f:Fact) WHERE id(f) = each AND %s RETURN [%s, hedgerow.hasAmbiguousId(f)]"
                    .formatted(StoredFact.IS_VISIBLE, StoredFact.COLUMNS);

    /**
     * See {@link Memory.Written}.
     *
     * @param withdraws whether a text is gone that an open review may have
     */
    record Result(
            List<String> ids,
            List<String> known,
            List<Memory.Fact> similar,
            List<String> entities,
            List<String> similarEntities,
            List<String> deleted,
            long deletedFacts,
            boolean withdraws) {}

    /**
     * What an attempt works on.
     *
     * @param unmerged the commits of {@code main} that the branch lacks, and that a recall sees
     */
    record Attempt(
            MemoryView view,
            Optional<QueryRequest.Merged> unmerged,
            CypherResource.Derived commit) {
        /**
         * Returns the row of a statement; empty if a fact has changed, or another request with the
         * key has run.
         */
        Optional<List<@Nullable Object>> write(
                String cypher, Collection<StoredFact> read, Map<String, ?> parameters) {
            var all = view.withScope(parameters);
            all.put(
                    "read",
                    read.stream()
                            .map(fact -> List.of(fact.key(), fact.text(), fact.scope().orElse("")))
                            .toList());
            return view.memory().write(IF_UNCHANGED + cypher, all, commit).rows().stream()
                    .findFirst();
        }

        /**
         * The facts with these ids, in their order.
         *
         * @throws HedgerowException ENTITY_NOT_FOUND; WRONG_STATE for an ambiguous id; FORBIDDEN
         *     for a fact that the caller may not change
         */
        List<StoredFact> withIds(List<Long> ids) {
            var found = new HashMap<Long, StoredFact>();
            for (Object row :
                    ids.isEmpty() ? List.of() : view.column(WITH_IDS, Map.of("ids", ids))) {
                StoredFact fact = StoredFact.of(((List<?>) row).getFirst());
                if (Boolean.TRUE.equals(((List<?>) row).getLast())) {
                    throw HedgerowException.of(
                            Failure.WRONG_STATE,
                            ("The id %s is ambiguous: it matches two nodes of the memory; nothing was changed."
                                            + " Leave it out, and ask a person to delete the fact")
                                    .formatted(Arguments.id(fact.id())));
                }
                if (fact.scope().isEmpty()) {
                    checkGlobalChange(
                            "change the global fact %s: leave it out"
                                    .formatted(Arguments.id(fact.id())));
                }
                found.put(fact.id(), fact);
            }
            requireNone(
                    ids.stream()
                            .filter(id -> !found.containsKey(id))
                            .map(id -> "fact " + Arguments.id(id))
                            .toList());
            return ids.stream().map(id -> Objects.requireNonNull(found.get(id))).toList();
        }

        /** Rejects an action on global data if the caller's token is bound to a scope. */
        void checkGlobalChange(String action) {
            if (view.memory().isBound()) {
                throw HedgerowException.of(
                        Failure.FORBIDDEN,
                        "A token that is bound to a scope cannot %s. Nothing was changed; ask the user for a token without a scope"
                                .formatted(action));
            }
        }

        void requireNone(List<String> unknown) {
            if (!unknown.isEmpty()) {
                throw HedgerowException.of(
                        Failure.ENTITY_NOT_FOUND,
                        "The memory has no %s; nothing was changed. %s"
                                .formatted(
                                        unknown.stream()
                                                .limit(5)
                                                .collect(Collectors.joining(", no ")),
                                        unmerged.isPresent()
                                                ? "Recent additions by others can be changed only after a person has resolved the"
                                                        + " conflicts in your review: call propose, and continue without this change"
                                                : "Use recall to get the current ids and names"));
            }
        }

        /** The facts with a text, and those that have the most words in common with it. */
        List<StoredFact> neighbours(String text) {
            return Stream.concat(
                            view
                                    .facts(
                                            "MATCH (f:Fact {text: $text}) WHERE "
                                                    + StoredFact.IS_VISIBLE,
                                            Map.of("text", text))
                                    .stream(),
                            view
                                    .byWords(
                                            MemorySchema.TEXT,
                                            Question.of(text),
                                            List.of(),
                                            NEIGHBOURS)
                                    .stream()
                                    .map(MemoryView.Hit::fact))
                    .distinct()
                    .toList();
        }

        /** A fact, and then the others of its scope that say the same. */
        List<StoredFact> withCopies(StoredFact fact) {
            return Stream.concat(
                            Stream.of(fact),
                            neighbours(fact.text()).stream()
                                    .filter(each -> !each.key().equals(fact.key())))
                    .filter(each ->
                            each.scope().equals(fact.scope())
                                    && each.statement().equals(fact.statement()))
                    .toList();
        }
    }

    /** Empty if the statement has not run. */
    abstract Optional<Result> attempt(Attempt attempt);

    /** The result for a request whose idempotency key has a commit. */
    abstract Result repeated(Attempt attempt, CommittedWrite earlier);

    /**
     * @throws HedgerowException TRANSACTION_CONFLICT if its facts change again and again
     */
    final Result run(Attempt attempt) {
        for (int i = 0; i < ATTEMPTS; i++) {
            if (attempt.view().memory().hasCommitted(attempt.commit())) {
                return repeated(attempt, attempt.view().memory().committed(attempt.commit()));
            }
            try {
                Optional<Result> result = attempt(attempt);
                if (result.isPresent()) {
                    return result.get();
                }
            } catch (HedgerowException e) {
                // The first request with the key can have deleted what this one names.
                if (e.failure() != Failure.ENTITY_NOT_FOUND
                        || !attempt.view().memory().hasCommitted(attempt.commit())) {
                    throw e;
                }
            }
        }
        throw HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                ("Concurrent changes to these facts caused %d attempts to fail; nothing was changed."
                                + " Recall them, and try again")
                        .formatted(ATTEMPTS));
    }
}
