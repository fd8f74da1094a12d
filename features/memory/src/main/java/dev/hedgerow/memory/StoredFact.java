package dev.hedgerow.memory;

import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.schema.OpenRow;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A fact as a {@link MemoryView} reads it.
 *
 * @param id its Cypher {@code id()}
 * @param key its element id
 * @param text cut to the limit of {@code remember}, like the earlier ones
 * @param about the names of its first entities
 */
record StoredFact(
        long id,
        String key,
        String text,
        Optional<String> scope,
        Optional<Period> when,
        boolean isPinned,
        List<String> earlier,
        List<String> about) {
    /**
     * Whether the fact {@code f} has a text, and belongs to the scope {@code $scope} or to none.
     */
    static final String IS_VISIBLE = Visibility.of("f") + " AND f.text IS :: STRING NOT NULL";

    /** The list that {@link #of} reads, for the fact {@code f}. */
    static final String COLUMNS =
            """
            [id(f), elementId(f), left(f.text, %1$d), f.scope, left(toStringOrNull(f.when), 64), f.pinned = true,
             CASE WHEN f.earlier IS :: LIST<STRING NOT NULL> NOT NULL
                  THEN [each IN f.earlier[..%2$d] | left(each, %1$d)] ELSE [] END,
             [(f)-[:ABOUT]->(e:Entity|ScopedEntity) WHERE %4$s AND e.name IS :: STRING NOT NULL | left(e.name, %3$d)][..100]]\
            """
                    .formatted(
                            Arguments.TEXT_MAX,
                            MemorySchema.EARLIER_MAX,
                            Arguments.NAME_MAX,
                            Visibility.of("e"));

    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}]+");
    private static final Pattern FULL_STOP = Pattern.compile(" ?[.\u3002]$");

    static StoredFact of(@Nullable Object columns) {
        List<?> row = (List<?>) Objects.requireNonNull(columns);
        return new StoredFact(
                (Long) row.get(0),
                (String) row.get(1),
                (String) row.get(2),
                Optional.ofNullable((String) row.get(3)),
                Optional.ofNullable((String) row.get(4)).flatMap(Period::parse),
                Boolean.TRUE.equals(row.get(5)),
                strings(row.get(6)),
                strings(row.get(7)));
    }

    /** The strings in a list; none for any other value. */
    static List<String> strings(@Nullable Object list) {
        return list instanceof List<?> all
                ? all.stream().filter(String.class::isInstance).map(String.class::cast).toList()
                : List.of();
    }

    /**
     * Equal for two texts that differ only in case, spaces and a final full stop. NFKC would make
     * 106 of 10⁶.
     */
    static String normalized(String text) {
        return FULL_STOP
                .matcher(
                        SPACES.matcher(
                                        Normalizer.normalize(
                                                text.toUpperCase(Locale.ROOT)
                                                        .toLowerCase(Locale.ROOT),
                                                Normalizer.Form.NFC))
                                .replaceAll(" ")
                                .strip())
                .replaceFirst("");
    }

    /** Equal for two facts that say the same. Merges leave such copies. */
    List<Object> statement() {
        return List.of(normalized(text), when);
    }

    NodeKey node() {
        return NodeKey.of(OpenRow.NODE, UUID.fromString(key));
    }
}
