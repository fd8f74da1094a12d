package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Dictionary;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Dictionary encoding of the label sets of nodes, or of the types of relationships. All versions of
 * a table share it. Thread-safe.
 */
final class LabelSets {
    private static final String END = "\0";

    private final Dictionary dictionary;
    private final Map<Integer, Set<String>> decoded = new ConcurrentHashMap<>();

    LabelSets(Dictionary dictionary) {
        this.dictionary = dictionary;
    }

    int code(List<String> labels) {
        return dictionary.code(labels.isEmpty() ? "" : String.join(END, labels) + END);
    }

    /** The labels in their order. */
    Set<String> labels(int code) {
        Set<String> known = decoded.get(code);
        if (known == null) {
            List<String> parts = List.of(dictionary.text(code).split(END, -1));
            known =
                    Collections.unmodifiableSet(
                            new LinkedHashSet<>(parts.subList(0, parts.size() - 1)));
            decoded.put(code, known);
        }
        return known;
    }

    Dictionary dictionary() {
        return dictionary;
    }
}
