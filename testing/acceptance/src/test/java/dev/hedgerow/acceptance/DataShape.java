package dev.hedgerow.acceptance;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Graphs that are large in one respect each. Every node has the key {@code k} and a text. */
enum DataShape {
    /** 180 MB. Some texts are nearly as long as a row can be, and some have wide characters. */
    LONG_TEXTS(1_500, 10, "") {
        @Override
        Map<String, Object> properties(int k, SplittableRandom random) {
            int length = k % 100 == 7 ? 900_000 : 100_000;
            return Map.of("text", (k % 3 == 0 ? "“word " : "word ") + words(length, random));
        }
    },

    /** 20 MB on disk, and 150 MB as objects. */
    LONG_LISTS(150, 2, "numbers: [I64]?") {
        @Override
        Map<String, Object> properties(int k, SplittableRandom random) {
            return Map.of("numbers", random.longs(40_000, 1_000, 9_000).boxed().toList());
        }
    },

    /** What agents write. */
    EMBEDDINGS(9_000, 50, "uuid: Uuid?  vector: Vector(1536)?") {
        @Override
        Map<String, Object> properties(int k, SplittableRandom random) {
            return Map.of(
                    "uuid", new UUID(random.nextLong(), random.nextLong()).toString(),
                    "text", "word " + words(1_000, random),
                    "vector", random.ints(1_536, 0, 64).mapToObj(each -> each / 64.0).toList());
        }
    },

    /** As many as a type can have, with texts that are too short to be kept apart. */
    MANY_PROPERTIES(2_400, 10, numbered(498, "p%d: String?")) {
        @Override
        Map<String, Object> properties(int k, SplittableRandom random) {
            var all = new LinkedHashMap<String, Object>();
            IntStream.range(0, 498).forEach(i -> all.put("p" + i, words(24, random)));
            return all;
        }
    },

    /** As many as a node can have, in a set of its own; with a schema, 500 types. */
    MANY_LABELS(15_000, 200, "") {
        @Override
        List<String> labels(int k, boolean isTyped) {
            if (isTyped) {
                return List.of(k % 2 == 0 ? "Doc" : "Label" + k / 2 % 500);
            }
            var random = new SplittableRandom(k);
            return IntStream.range(0, 64)
                    .mapToObj(i -> i == 0 ? "Doc" : "Label" + (50 * i + random.nextInt(50)))
                    .toList();
        }

        @Override
        String schema() {
            return super.schema() + numbered(500, "node Label%d { k: I64 @key  text: String? }");
        }
    },

    /** The first node has a million relationships. */
    SUPERNODE(3_000, 500, "") {
        @Override
        int relationshipsPerNode() {
            return 334;
        }
    };

    private final int nodes;
    private final int batch;
    private final String declarations;

    /**
     * @param batch nodes in one statement
     * @param declarations of further properties, in a typed graph
     */
    DataShape(int nodes, int batch, String declarations) {
        this.nodes = nodes;
        this.batch = batch;
        this.declarations = declarations;
    }

    int nodes() {
        return nodes;
    }

    int batch() {
        return batch;
    }

    String schema() {
        return """
        node Doc { k: I64 @key  text: String? @index(text)  %s }
        edge TO: Doc -> Doc @multi { }
        """
                .formatted(declarations);
    }

    /** The properties that make the node large. */
    Map<String, Object> properties(int k, SplittableRandom random) {
        return Map.of();
    }

    List<String> labels(int k, boolean isTyped) {
        return List.of("Doc");
    }

    /** From the first node to each node. */
    int relationshipsPerNode() {
        return 0;
    }

    private static String numbered(int count, String line) {
        return IntStream.range(0, count)
                .mapToObj(line::formatted)
                .collect(Collectors.joining("\n", "\n", "\n"));
    }

    private static String words(int length, SplittableRandom random) {
        var text = new StringBuilder();
        while (text.length() < length) {
            text.append(Integer.toString(random.nextInt(40_000), 36)).append("ing ");
        }
        return text.substring(0, length);
    }
}
