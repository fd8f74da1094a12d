package dev.hedgerow.bench.served;

import java.util.List;
import java.util.StringJoiner;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** A random vocabulary for names and texts. */
record Words(List<String> all) {
    private static final String LETTERS = "abcdefghiklmnoprstu";

    static Words generate(RandomGenerator random) {
        return new Words(Stream.generate(() -> word(random)).limit(5000).toList());
    }

    private static String word(RandomGenerator random) {
        var word = new StringBuilder();
        random.ints(random.nextInt(3, 10), 0, LETTERS.length())
                .forEach(letter -> word.append(LETTERS.charAt(letter)));
        return word.toString();
    }

    String text(RandomGenerator random, int words) {
        var text = new StringJoiner(" ");
        random.ints(words, 0, all.size()).forEach(word -> text.add(all.get(word)));
        return text.toString();
    }
}
