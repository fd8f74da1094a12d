package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.Property.MergePolicy;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Store.Outcome;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The transaction that ends a merge or a revert, in memory or in bulk: its preconditions, its log
 * entry and its idempotency receipt.
 */
final class MergeCommit {
    /** Bounds the conflict ids and actors in one log entry. Further values have no known author. */
    private static final int RESOLVER_CHARACTERS_MAX = 65_536;

    private MergeCommit() {}

    /** Ends the transaction without a write. */
    static final class MergeAborted extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final transient MergeOutcome outcome;

        MergeAborted(MergeOutcome outcome) {
            super("stopped", null, false, false);
            this.outcome = outcome;
        }

        MergeOutcome outcome() {
            return outcome;
        }
    }

    /** What the transaction has written. */
    record Result(Counts counts, Optional<MergeOutcome.FastForward> fastForward) {}

    /** Runs the transaction that creates the merge commit. */
    static MergeOutcome run(
            GraphContext graphContext,
            MergeRequest request,
            byte[] digest,
            Function<Transaction, Result> transaction) {
        var options =
                graphContext
                        .options(request.idempotencyKey())
                        .withTimeout(TransactionOptions.TIMEOUT_MAX);
        Function<Transaction, Result> withReceipt =
                tx -> {
                    Result result = transaction.apply(tx);
                    tx.setIdempotentResult(
                            new IdempotencyRecord(digest, result.counts(), Optional.empty())
                                    .encode());
                    return result;
                };
        try {
            return switch (graphContext.store().transact(options, withReceipt)) {
                case Outcome.Committed<Result>(Result result, CommitTimestamp commitTimestamp) ->
                        new MergeOutcome.Merged(
                                commitTimestamp, result.counts(), false, result.fastForward());
                case Outcome.Replayed<Result>(byte[] receipt, CommitTimestamp commitTimestamp) ->
                        new MergeOutcome.Merged(
                                commitTimestamp,
                                IdempotencyRecord.decode(receipt, digest).counts(),
                                true,
                                Optional.empty());
            };
        } catch (MergeAborted mergeAborted) {
            return mergeAborted.outcome();
        }
    }

    /** The branch as the transaction reads it. Fails if it was deleted. */
    static BranchRecord same(Transaction tx, GraphContext graphContext, BranchRecord branch) {
        BranchRecord current = BranchRecord.readable(tx, graphContext.id(), branch.name());
        if (current.number() != branch.number()) {
            throw HedgerowException.of(
                    Failure.BRANCH_NOT_FOUND,
                    "The branch '%s' was deleted concurrently; nothing was written"
                            .formatted(branch.name()));
        }
        return current;
    }

    /** Ends the transaction unless both branches have the requested heads. */
    static void checkHeads(BranchOverlay ours, BranchOverlay theirs, MergeRequest request) {
        checkHead(ours, request.into(), request.ifHeads().into());
        checkHead(theirs, request.from(), request.ifHeads().from());
    }

    /** Ends the transaction unless the branch has the requested head. */
    private static void checkHead(
            BranchOverlay state, String branch, Optional<CommitTimestamp> requested) {
        if (requested.isPresent()) {
            CommitTimestamp head = state.head();
            if (!head.equals(requested.get())) {
                throw new MergeAborted(new MergeOutcome.HeadMoved(branch, head));
            }
        }
    }

    /**
     * The log entry of the merge.
     *
     * @param merged the head of the merged branch
     * @param keepsRows if so, the next merge compares all rows that were changed since the fork
     */
    static CommitCodec.Head head(
            MergeRequest request,
            MergeBase base,
            CommitTimestamp merged,
            SchemaMerge.Result schema,
            boolean keepsRows) {
        List<String> authors = base.authors();
        // A resolution or a policy can write values that no commit of the branch has.
        Optional<String> author =
                authors.size() == 1 && !settlesValues(request, schema.before())
                        ? Optional.of(authors.getFirst())
                        : Optional.empty();
        return new CommitCodec.Head(
                request.actor(),
                request.message().isEmpty() ? "merge " + request.from() : request.message(),
                Optional.of(merged),
                schema.version(),
                base.bringsThirdBranches()
                        || request.part().filter(part -> !part.without().isEmpty()).isPresent()
                        || (keepsRows && canKeepRows(request, schema.before())),
                authors,
                request.provenance().withResolvers(resolvers(request)).withAuthor(author),
                base.derivation());
    }

    /** Blame finds the value of a side on that side, so only the other choices need a record. */
    private static Map<String, String> resolvers(MergeRequest request) {
        var resolvers = new TreeMap<String, String>();
        long characters = 0;
        for (var each : request.resolutions().entrySet()) {
            Resolution choice = each.getValue();
            String actor = request.actor();
            if (choice instanceof Resolution.Decision decision) {
                choice = decision.choice();
                actor = decision.actor();
            }
            if (!(choice instanceof Resolution.Ours || choice instanceof Resolution.Theirs)) {
                characters += each.getKey().length() + actor.length();
                if (characters > RESOLVER_CHARACTERS_MAX) {
                    // A resolution for a whole label must not stand in for one that is omitted.
                    resolvers.keySet().removeIf(id -> id.startsWith(":"));
                    break;
                }
                resolvers.put(each.getKey(), actor);
            }
        }
        return resolvers;
    }

    /** Whether resolutions or the schema can settle a conflict in favour of the branch. */
    private static boolean canKeepRows(MergeRequest request, Schema schema) {
        return schema.isOpen() || settlesValues(request, schema);
    }

    private static boolean settlesValues(MergeRequest request, Schema schema) {
        return request.otherwise().isPresent()
                || schema.labelRules().stream()
                        .anyMatch(rule -> rule.kind() == LabelRule.Kind.MERGE_POLICY)
                || !request.resolutions().isEmpty()
                || Stream.concat(schema.nodes().stream(), schema.edges().stream())
                        .flatMap(type -> type.properties().stream())
                        .anyMatch(property -> property.merge() != MergePolicy.MANUAL);
    }
}
