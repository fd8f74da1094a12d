package dev.hedgerow.bench.served;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The graphs that each server gets. At scale 1, the large one has 200,000 nodes and about a million
 * relationships, and the fleet is 500 copies of the small one, which has 200 nodes.
 *
 * @param fleet the names of those copies
 */
record Dataset(Words words, People large, People small, List<String> fleet) {
    static Dataset generate(double scale) {
        var random = new SplittableRandom(1);
        Words words = Words.generate(random);
        return new Dataset(
                words,
                People.generate(random, words, Math.max(10_000, (int) (200_000 * scale))),
                People.generate(random, words, 200),
                IntStream.range(0, Math.clamp((int) (500 * scale), 2, 500))
                        .mapToObj(number -> "small" + number)
                        .toList());
    }
}
