package dev.hedgerow.core.branch;

import dev.hedgerow.core.access.AuditLog;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One request to delete a branch with all its descendants.
 *
 * <p>It checks the whole tree first, and then deletes it in one transaction. If that does not fit,
 * it goes on in smaller ones, leaves first, so that what remains after a failure is a tree with the
 * same root. Each transaction repeats the checks for its branches. Only the one that deletes the
 * root uses the idempotency key, so a retry after a crash deletes the rest.
 *
 * @param checkRight throws FORBIDDEN unless the caller may delete a branch
 */
record TreeDeletion(
        Engine engine,
        AuditLog audit,
        IdempotentExecutor once,
        Optional<ReviewLog> reviews,
        Principal principal,
        Graph graph,
        String root,
        Consumer<Branch> checkRight) {
    private static final int OBSTACLES_NAMED = 10;

    /** So many branches are not split because of contention or a slow server. */
    private static final int ATOMIC = 100;

    /** Returns the number of branches that the request has deleted, with the root. */
    int run(Optional<String> key) {
        String act = "delete tree %s %s".formatted(graph.id(), root);
        Optional<String> before = once.previousResult(principal, key, act);
        if (before.isPresent()) {
            graph.purgeDeletedBranches();
            return Integer.parseInt(before.get());
        }
        List<Branch> planned;
        try (var now = engine.store().snapshot()) {
            // This refuses main and tags.
            var _ = graph.forks(now, root);
            planned = new BranchTree(graph).subtree(root).reversed();
            check(now, planned, 0);
        }
        int deleted = 0;
        int size = planned.size();
        for (int next = 0; next < planned.size(); ) {
            List<Branch> batch = planned.subList(next, Math.min(planned.size(), next + size));
            Optional<String> own = key.filter(_ -> batch.getLast().name().equals(root));
            int earlier = deleted;
            try {
                deleted =
                        Integer.parseInt(
                                once.execute(
                                                principal,
                                                own,
                                                act,
                                                tx -> Integer.toString(delete(tx, batch, earlier)))
                                        .text());
            } catch (HedgerowException e) {
                if (!isTooLarge(e, batch.size())) {
                    throw e;
                }
                size = Math.ceilDiv(batch.size(), 4);
                continue;
            }
            batch.forEach(each -> engine.freeBranch(graph, each.name()));
            next += batch.size();
        }
        return deleted;
    }

    private static boolean isTooLarge(HedgerowException e, int branches) {
        return switch (e.failure()) {
            case LIMIT_EXCEEDED -> branches > 1;
            case TRANSACTION_CONFLICT, DEADLINE_EXCEEDED -> branches > ATOMIC;
            default -> false;
        };
    }

    /** Returns the number of branches that are deleted after this batch. */
    private int delete(Transaction tx, List<Branch> batch, int earlier) {
        // Another caller can have deleted some, and used their names again.
        List<Branch> present =
                batch.stream()
                        .flatMap(planned ->
                                graph
                                        .findBranch(tx, planned.name())
                                        .filter(now -> now.created().equals(planned.created()))
                                        .stream())
                        .toList();
        check(tx, present, earlier);
        for (Branch branch : present) {
            String name = branch.name();
            List<Branch> late = graph.forks(tx, name);
            if (!late.isEmpty()) {
                String obstacle =
                        "%s has just been forked from %s".formatted(late.getFirst().name(), name);
                throw refusal(Failure.WRONG_STATE, List.of(obstacle), earlier);
            }
            // Outside of the transaction, so that a busy writer cannot keep its branch alive.
            String head = BranchTree.unlessDeleted(() -> graph.head(name).toString()).orElse("");
            String result = head + (name.equals(root) ? "" : ", with " + root);
            engine.deleteBranch(tx, graph, name, principal.actor());
            audit.record(
                    tx,
                    principal,
                    BranchResource.DELETE_BRANCH,
                    graph.entry().name(),
                    name,
                    result);
        }
        return earlier + present.size();
    }

    private void check(Reader reader, List<Branch> branches, int deleted) {
        Set<String> reviewed =
                reviews.map(log -> log.underReview(reader, graph.id())).orElse(Set.of());
        var obstacles = new ArrayList<String>();
        Failure failure = Failure.WRONG_STATE;
        for (Branch branch : branches.reversed()) {
            String name = branch.name();
            if (obstacles.size() == OBSTACLES_NAMED) {
                obstacles.add("the other branches were not checked");
                break;
            } else if (branch.rules().isProtected()) {
                obstacles.add(name + " is protected");
            } else if (!mayDelete(branch)) {
                obstacles.add(
                        "%s may not delete %s (by %s)"
                                .formatted(principal.actor(), name, branch.actor()));
                failure = Failure.FORBIDDEN;
            } else if (GraphSettings.standingFor(reader, graph.id(), name).isPresent()) {
                obstacles.add(name + " is the standing branch of a memory");
            } else if (reviewed.contains(name)) {
                obstacles.add(name + " is under review");
            }
        }
        if (!obstacles.isEmpty()) {
            throw refusal(failure, obstacles, deleted);
        }
    }

    private boolean mayDelete(Branch branch) {
        try {
            // One that is gone is no obstacle.
            var _ =
                    BranchTree.unlessDeleted(() -> {
                        checkRight.accept(branch);
                        return branch;
                    });
            return true;
        } catch (HedgerowException e) {
            if (e.failure() != Failure.FORBIDDEN) {
                throw e;
            }
            return false;
        }
    }

    private HedgerowException refusal(Failure failure, List<String> obstacles, int deleted) {
        return HedgerowException.of(
                failure,
                "The branch %s cannot be deleted with its forks: %s. %s. Resolve that and try again, or delete single branches"
                        .formatted(
                                root,
                                String.join("; ", obstacles),
                                deleted == 0
                                        ? "Nothing was deleted"
                                        : "%d of its forks were deleted before that"
                                                .formatted(deleted)),
                Map.of("branch", root, "deleted", deleted));
    }
}
