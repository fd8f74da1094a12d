package dev.hedgerow.columns.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/**
 * Decisions of a generator. They can be made again from a list, and a shorter list or smaller
 * numbers give a simpler result.
 */
final class RandomChoices {
    private static final int ATTEMPTS = 250;

    private final List<Integer> given;
    private final List<Integer> made = new ArrayList<>();
    private final Random random;
    private final boolean repeated;

    private RandomChoices(List<Integer> given, Random random, boolean repeated) {
        this.given = List.copyOf(given);
        this.random = random;
        this.repeated = repeated;
    }

    static RandomChoices random(Random random) {
        return new RandomChoices(List.of(), random, false);
    }

    static RandomChoices simplest() {
        return repeated(List.of());
    }

    private static RandomChoices repeated(List<Integer> given) {
        return new RandomChoices(given, new Random(0), true);
    }

    /** A number from 0; the simplest choice is 0. */
    int below(int bound) {
        int choice =
                made.size() < given.size()
                        ? given.get(made.size()) % bound
                        : repeated ? 0 : random.nextInt(bound);
        made.add(choice);
        return choice;
    }

    boolean oneIn(int number) {
        return below(number) == number - 1;
    }

    <T> T of(List<T> options) {
        return options.get(below(options.size()));
    }

    /** Searches the shortest decisions that still fail. */
    RandomChoices reduced(Predicate<RandomChoices> fails) {
        List<Integer> best = List.copyOf(made);
        int attempts = 0;
        for (int size = Math.max(1, best.size() / 2); size > 0; size /= 2) {
            for (int from = 0; from < best.size() && attempts < ATTEMPTS; ) {
                attempts++;
                var shorter = new ArrayList<>(best.subList(0, from));
                shorter.addAll(best.subList(Math.min(best.size(), from + size), best.size()));
                if (fails.test(repeated(shorter))) {
                    best = shorter;
                } else {
                    from += size;
                }
            }
        }
        for (int i = 0; i < best.size() && attempts < 2 * ATTEMPTS; i++) {
            var simpler = new ArrayList<>(best);
            simpler.set(i, 0);
            attempts++;
            if (best.get(i) != 0 && fails.test(repeated(simpler))) {
                best = simpler;
            }
        }
        return repeated(best);
    }
}
