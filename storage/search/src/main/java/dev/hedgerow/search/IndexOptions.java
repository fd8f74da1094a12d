package dev.hedgerow.search;

import dev.hedgerow.search.text.Analyzers;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the declaration of a full-text or vector index says besides its first label and its
 * properties.
 *
 * @param settings by their names in the schema language, sorted, without defaults
 * @param otherLabels further labels or relationship types that it covers
 * @param filters the properties that {@code WITH […]} declares for filters. A search can filter by
 *     any.
 */
public record IndexOptions(
        Map<String, String> settings, List<String> otherLabels, List<String> filters) {
    public static final IndexOptions NONE = new IndexOptions(Map.of(), List.of(), List.of());

    public static final String ANALYZER = "analyzer";
    public static final String METRIC = "metric";

    /** Without it, a search compares the vectors that have the dimension of its own. */
    public static final String DIMENSIONS = "dimensions";

    /** The neighbours of a vector in HNSW (Malkov and Yashunin, TPAMI 2020). */
    public static final String M = "m";

    /** The candidates that HNSW tracks while it inserts a vector. */
    public static final String EF_CONSTRUCTION = "ef_construction";

    /** The text property from which the server computes the vectors, in an open graph. */
    public static final String EMBED = "embed";

    /** The model for {@link #EMBED}. Without it, the server's default. */
    public static final String MODEL = "model";

    public static final List<String> OF_TEXTS = List.of(ANALYZER);
    public static final List<String> OF_VECTORS =
            List.of(METRIC, DIMENSIONS, M, EF_CONSTRUCTION, EMBED, MODEL);

    private static final int NAME_MAX = 200;
    private static final Map<String, String> DEFAULTS =
            Map.of(
                    ANALYZER,
                    "standard-no-stop-words",
                    METRIC,
                    "cosine",
                    DIMENSIONS,
                    "0",
                    M,
                    "16",
                    EF_CONSTRUCTION,
                    "100");
    private static final Map<String, Integer> MAXIMA =
            Map.of(DIMENSIONS, 65_536, M, 512, EF_CONSTRUCTION, 3_200);

    public IndexOptions {
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
        otherLabels = List.copyOf(otherLabels);
        filters = List.copyOf(filters);
    }

    /** The names of all analyzers. */
    public static SortedSet<String> analyzers() {
        return Analyzers.names();
    }

    /** The distinct terms that an analyzer makes of a text. */
    public static Set<String> terms(String analyzer, String text) {
        return Analyzers.terms(analyzer, text);
    }

    /** The words that an analyzer leaves out, sorted. */
    public static List<String> stopWords(String analyzer) {
        return Analyzers.stopWords(analyzer);
    }

    /**
     * These options with one more setting.
     *
     * @param name one of {@link #OF_TEXTS} and {@link #OF_VECTORS}
     * @throws IllegalArgumentException with a message that names the allowed values
     */
    public IndexOptions with(String name, String value) {
        if (name.equals(ANALYZER) || name.equals(METRIC)) {
            Set<String> known =
                    name.equals(ANALYZER)
                            ? analyzers()
                            : new TreeSet<>(List.of("cosine", "l2", "dot"));
            if (!known.contains(value)) {
                throw new IllegalArgumentException(
                        "unknown %s '%.100s', expected one of %s"
                                .formatted(name, value, String.join(", ", known)));
            }
        } else if (name.equals(EMBED) || name.equals(MODEL)) {
            if (value.isEmpty()
                    || value.length() > NAME_MAX
                    || value.chars().anyMatch(Character::isISOControl)) {
                throw new IllegalArgumentException(
                        "%s must be a name of 1 to %d characters, without control characters"
                                .formatted(name, NAME_MAX));
            }
        } else if (!value.matches("[1-9][0-9]{0,5}")
                || Integer.parseInt(value) > MAXIMA.getOrDefault(name, 0)) {
            throw new IllegalArgumentException(
                    "%s must be an integer from 1 to %d, got '%.100s'"
                            .formatted(name, MAXIMA.get(name), value));
        }
        var changed = new TreeMap<>(settings);
        changed.put(name, value);
        changed.remove(name, DEFAULTS.get(name));
        return new IndexOptions(changed, otherLabels, filters);
    }

    /** What is wrong with the embedding settings of an index on a property. */
    public Optional<String> problemOfEmbed(String property) {
        if (settings.containsKey(MODEL) && !settings.containsKey(EMBED)) {
            return Optional.of("a model needs the option embed, which names the text property");
        }
        return property.equals(settings.get(EMBED))
                ? Optional.of(
                        "embed names the text property, so the index needs another name for its vectors, such as embedding")
                : Optional.empty();
    }

    /** A setting, or its default. */
    public String setting(String name) {
        return settings.getOrDefault(name, DEFAULTS.getOrDefault(name, ""));
    }

    public IndexDefinition.Text text() {
        return new IndexDefinition.Text(setting(ANALYZER));
    }

    /** Its dimension is 0 if none is declared. */
    public IndexDefinition.Vectors vectors() {
        return new IndexDefinition.Vectors(
                Integer.parseInt(setting(DIMENSIONS)),
                Metric.valueOf(setting(METRIC).toUpperCase(Locale.ROOT)),
                Integer.parseInt(setting(M)),
                Integer.parseInt(setting(EF_CONSTRUCTION)));
    }
}
