package dev.hedgerow.bench.trees;

/**
 * The shape of a tree. All but {@link #CHAIN} have the steps, fan-outs, depths and pruning of a
 * workload of BranchBench (Columbia University, 2026). Data and statements are our own.
 */
enum Workload {
    /** Monte Carlo tree search: a small write and an evaluation on each branch. */
    SEARCH(1000, 10, 10, 26, 10, 0),
    /** Independent simulations of 50 writes each, which are compared at the end. */
    SIMULATE(1000, 1000, 0, 1, 0, 1),
    /** Alternative repairs of missing values. */
    CLEAN(200, 10, 3, 4, 0, 2),
    /** Schema changes and writes are replayed to find a fault, and thrown away. */
    REPLAY(10, 10, 0, 1, 100, 0),
    /** Each branch adds a property, and fills it in every row. */
    MIGRATE(100, 5, 3, 5, 10, 1),
    /** One line of branches, whose tip is merged. */
    CHAIN(1000, 1, 1, 1000, 0, 0);

    final int steps;
    final int forksOfMain;
    final int forksOfOthers;
    final int depth;

    /** The share of new branches that are deleted after their step. */
    final int prunedPercent;

    /** How often all leaves are read after the last step. */
    final int comparisons;

    Workload(
            int steps,
            int forksOfMain,
            int forksOfOthers,
            int depth,
            int prunedPercent,
            int comparisons) {
        this.steps = steps;
        this.forksOfMain = forksOfMain;
        this.forksOfOthers = forksOfOthers;
        this.depth = depth;
        this.prunedPercent = prunedPercent;
        this.comparisons = comparisons;
    }
}
