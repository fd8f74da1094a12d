package dev.hedgerow.bench.trees;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

/** One workload on one contender. Its choices have a fixed seed, so all contenders do the same. */
final class TreeRun {
    private static final String MAIN = "main";
    private static final int BATCH = 5_000;
    private static final int COLD_BRANCHES = 30;

    private final Contender contender;
    private final Workload workload;
    private final int orders;
    private final int items;

    /** The items that sales figures cover. */
    private final int popular;

    private final Random random = new Random(1);
    private final Map<String, Integer> depths = new LinkedHashMap<>(Map.of(MAIN, 0));
    private final Map<String, Integer> forks = new HashMap<>();
    private final List<String> answers = new ArrayList<>();
    private final Map<String, Long> cpuNanos = new LinkedHashMap<>();
    private String added = "";
    private int properties;

    /**
     * @param cpuNanos by phase
     */
    record Result(List<String> answers, Map<String, Long> cpuNanos) {
        double seconds() {
            return cpuNanos.values().stream().mapToLong(Long::longValue).sum() / 1e9;
        }
    }

    TreeRun(Contender contender, Workload workload, int orders) {
        this.contender = contender;
        this.workload = workload;
        this.orders = orders;
        items = orders * 10 / 3;
        popular = orders / 4;
    }

    Result run(int steps) {
        load(Statement.CUSTOMERS, orders);
        load(Statement.ITEMS, items);
        load(Statement.ORDERS, orders);
        load(Statement.LINES, orders * 10);
        contender.commit(MAIN);
        summarize(MAIN);
        timed("steps", () -> grow(steps));
        List<String> branches = depths.keySet().stream().skip(1).toList();
        timed("comparisons", () -> compare(branches));
        contender.restart();
        var cold = new ArrayList<>(branches);
        Collections.shuffle(cold, random);
        timed("cold reads", () -> cold.stream().limit(COLD_BRANCHES).forEach(this::summarize));
        // the oldest first, so most have forks
        timed("deletions", () -> branches.forEach(contender::delete));
        return new Result(answers, cpuNanos);
    }

    private void load(Statement statement, int rows) {
        for (int first = 0; first < rows; first += BATCH) {
            run(MAIN, statement, first, Math.min(rows, first + BATCH) - 1, items);
        }
    }

    private void timed(String phase, Runnable work) {
        long before = contender.cpuNanos();
        work.run();
        // The clock of a process ticks every 10 ms, and that of its compilers does not.
        cpuNanos.put(phase, Math.max(0, contender.cpuNanos() - before));
    }

    private void grow(int steps) {
        for (int step = 0; step < steps; step++) {
            List<String> parents = depths.keySet().stream().filter(this::canFork).toList();
            String parent = parents.get(random.nextInt(parents.size()));
            String branch = "b" + step;
            contender.fork(branch, parent);
            work(branch, orders + step * 100);
            contender.commit(branch);
            if (random.nextInt(100) < workload.prunedPercent) {
                contender.delete(branch);
            } else {
                depths.put(branch, Objects.requireNonNull(depths.get(parent)) + 1);
                forks.merge(parent, 1, Integer::sum);
            }
        }
    }

    private boolean canFork(String branch) {
        return depths.getOrDefault(branch, 0) < workload.depth
                && forks.getOrDefault(branch, 0)
                        < (branch.equals(MAIN) ? workload.forksOfMain : workload.forksOfOthers);
    }

    /**
     * @param order the first of 100 unused ids
     */
    private void work(String branch, int order) {
        switch (workload) {
            case SEARCH -> {
                sell(branch, popular);
                run(branch, Statement.SALES, popular);
            }
            case SIMULATE -> simulate(branch, order);
            case CLEAN -> {
                add(branch, "Customer", true);
                var repair = random.nextBoolean() ? Statement.FILL_GAPS : Statement.DELETE_GAPS;
                run(branch, repair, random.nextInt(7));
                run(branch, Statement.GAPS);
            }
            case REPLAY -> replay(branch, order);
            case MIGRATE -> {
                add(branch, "Customer", false);
                run(branch, Statement.BACKFILL);
                run(branch, Statement.NOT_BACKFILLED);
                run(branch, Statement.SEGMENTS);
            }
            case CHAIN -> {
                sell(branch, items);
                run(branch, Statement.ONE_ORDER, random.nextInt(orders));
            }
        }
    }

    private void simulate(String branch, int order) {
        for (int day = 0; day < 16; day++) {
            run(branch, Statement.ORDERS, order + day, order + day);
            sell(branch, items);
            run(branch, Statement.RESTOCK);
        }
        run(branch, Statement.ADD_LINE, order, random.nextInt(popular));
        sell(branch, items);
        run(branch, Statement.SALES, popular);
    }

    private void replay(String branch, int order) {
        List.of("Customer", "Item", "Purchase", "Item", "Purchase")
                .forEach(type -> add(branch, type, true));
        run(branch, Statement.ORDERS, order, order);
        sell(branch, items);
        sell(branch, items);
        random.ints(0, items)
                .distinct()
                .limit(42)
                .forEach(item -> run(branch, Statement.ADD_LINE, order, item));
        run(branch, Statement.WRONG_LINE_COUNTS);
    }

    private void compare(List<String> branches) {
        for (int pass = 0; pass < workload.comparisons; pass++) {
            branches.stream().filter(each -> !forks.containsKey(each)).forEach(this::summarize);
        }
        if (workload == Workload.CHAIN) {
            contender.mergeIntoMain(branches.getLast());
            summarize(MAIN);
        }
    }

    private void summarize(String branch) {
        switch (workload) {
            case MIGRATE, CLEAN -> run(branch, Statement.GAPS);
            case SIMULATE -> run(branch, Statement.SALES, popular);
            case SEARCH, REPLAY, CHAIN -> run(branch, Statement.STOCK);
        }
    }

    private void sell(String branch, int among) {
        run(branch, Statement.SELL, random.nextInt(among), random.nextInt(1, 6));
    }

    private void add(String branch, String type, boolean hasDefault) {
        added = "added" + properties++;
        contender.add(branch, new Contender.Property(type, added, hasDefault));
    }

    private void run(String branch, Statement statement, Integer... arguments) {
        answers.add(contender.run(branch, statement, added, List.of(arguments)));
    }
}
