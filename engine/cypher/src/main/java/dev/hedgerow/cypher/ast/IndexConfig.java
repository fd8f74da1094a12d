package dev.hedgerow.cypher.ast;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.search.IndexOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Translates between the {@code indexConfig} of Neo4j and the settings of a search index. */
public final class IndexConfig {
    private static final String SIMILARITY = "vector.similarity_function";
    private static final String EUCLIDEAN = "euclidean";

    /** The prefix of the settings that Neo4j does not have. Their values are names. */
    private static final String OWN = "hedgerow.";

    private static final Map<String, String> SETTINGS =
            Map.of(
                    "fulltext.analyzer",
                    IndexOptions.ANALYZER,
                    "vector.dimensions",
                    IndexOptions.DIMENSIONS,
                    SIMILARITY,
                    IndexOptions.METRIC,
                    "vector.hnsw.m",
                    IndexOptions.M,
                    "vector.hnsw.ef_construction",
                    IndexOptions.EF_CONSTRUCTION,
                    OWN + IndexOptions.EMBED,
                    IndexOptions.EMBED,
                    OWN + IndexOptions.MODEL,
                    IndexOptions.MODEL);

    /** Each allows results to be stale or less exact. Hedgerow makes no use of that permission. */
    private static final List<String> PERMISSIONS =
            List.of("fulltext.eventually_consistent", "vector.quantization.enabled");

    private IndexConfig() {}

    private static boolean applies(String name, SchemaRule rule) {
        return name.startsWith("fulltext.") != (rule.kind() == SchemaRule.Kind.VECTOR_INDEX);
    }

    /** What {@code SHOW INDEXES} has for a search index. */
    public static Map<String, Object> of(SchemaRule rule) {
        var config = new TreeMap<String, Object>();
        PERMISSIONS.forEach(name -> config.put(name, false));
        SETTINGS.forEach((name, setting) -> {
            String value = rule.options().setting(setting);
            if (name.equals(SIMILARITY)) {
                config.put(name, Keywords.upper(value.equals("l2") ? EUCLIDEAN : value));
            } else if (name.startsWith(OWN)) {
                if (!value.isEmpty()) {
                    config.put(name, value);
                }
            } else if (!value.equals("0")) {
                config.put(
                        name,
                        setting.equals(IndexOptions.ANALYZER)
                                ? value
                                : (Object) Long.valueOf(value));
            }
        });
        config.keySet().removeIf(name -> !applies(name, rule));
        return config;
    }

    /** The options of a rule with the settings of an {@code OPTIONS} clause. */
    static IndexOptions read(
            SchemaRule rule,
            Expression clause,
            Map<String, ? extends @Nullable Object> parameters) {
        IndexOptions options = rule.options();
        for (Map.Entry<?, ?> option :
                map("OPTIONS", Definition.value(clause, parameters)).entrySet()) {
            String name = Keywords.lower(String.valueOf(option.getKey()));
            if (name.equals("indexconfig")) {
                for (Map.Entry<?, ?> setting : map("indexConfig", option.getValue()).entrySet()) {
                    options =
                            with(
                                    rule,
                                    options,
                                    Keywords.lower(String.valueOf(setting.getKey())),
                                    setting.getValue());
                }
            } else if (!name.equals("indexprovider")
                    || !rule.kind().provider().equals(option.getValue())) {
                throw invalid(
                        "only indexConfig and the indexProvider '%s' are supported"
                                .formatted(rule.kind().provider()));
            }
        }
        Optional<String> problem = options.problemOfEmbed(rule.properties().getFirst());
        if (problem.isPresent()) {
            throw invalid(problem.get());
        }
        return options;
    }

    private static IndexOptions with(
            SchemaRule rule, IndexOptions options, String name, @Nullable Object value) {
        String setting = SETTINGS.get(name);
        if (!applies(name, rule) || (setting == null && !PERMISSIONS.contains(name))) {
            var known = new TreeSet<>(SETTINGS.keySet());
            known.addAll(PERMISSIONS);
            known.removeIf(each -> !applies(each, rule));
            throw invalid(
                    "unknown setting '%.100s', expected one of %s"
                            .formatted(name, String.join(", ", known)));
        }
        if (setting == null) {
            if (!(value instanceof Boolean)) {
                throw invalid(name + " must be true or false");
            }
            return options;
        }
        if (name.startsWith(OWN) && !(value instanceof String)) {
            throw invalid(name + " must be a string");
        }
        String text =
                name.equals(SIMILARITY)
                        ? Keywords.lower(String.valueOf(value))
                        : String.valueOf(value);
        try {
            return options.with(
                    setting, name.equals(SIMILARITY) && text.equals(EUCLIDEAN) ? "l2" : text);
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    private static Map<?, ?> map(String name, @Nullable Object value) {
        if (!(value instanceof Map<?, ?> map)) {
            throw invalid(name + " must be a map");
        }
        return map;
    }

    private static RuntimeException invalid(String problem) {
        return CypherError.INVALID_ARGUMENT_VALUE.at(
                Position.START,
                CypherError.Type.ARGUMENT,
                "Invalid index options: %s.".formatted(problem));
    }
}
