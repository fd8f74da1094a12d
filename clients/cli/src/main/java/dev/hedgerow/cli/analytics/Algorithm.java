package dev.hedgerow.cli.analytics;

import dev.hedgerow.cli.session.UsageErrors;
import java.util.List;
import java.util.Optional;

/** What {@code analyze} computes. */
enum Algorithm {
    PAGE_RANK("pageRank", "score", "F64", "weight damping iterations"),
    BETWEENNESS("betweenness", "score", "F64", "weight direction samples"),
    COMPONENTS("components", "component", "I64", ""),
    LEIDEN("leiden", "community", "I64", "weight iterations"),
    LOUVAIN("louvain", "community", "I64", "weight"),
    LABEL_PROPAGATION("labelPropagation", "community", "I64", "weight iterations");

    final String procedure;
    final String column;
    final String type;
    private final String options;

    Algorithm(String procedure, String column, String type, String options) {
        this.procedure = "hedgerow.algo." + procedure;
        this.column = column;
        this.type = type;
        this.options = options;
    }

    static Algorithm of(String name, Optional<String> method) {
        if (method.isPresent() && !name.equals("communities")) {
            throw UsageErrors.of("--method applies only to the communities algorithm");
        }
        return switch (name) {
            case "pagerank" -> PAGE_RANK;
            case "betweenness" -> BETWEENNESS;
            case "components" -> COMPONENTS;
            case "communities" ->
                    switch (method.orElse("leiden")) {
                        case "leiden" -> LEIDEN;
                        case "louvain" -> LOUVAIN;
                        case "label-propagation" -> LABEL_PROPAGATION;
                        default ->
                                throw UsageErrors.of(
                                        "--method must be leiden, louvain or label-propagation, got '%s'"
                                                .formatted(method.orElseThrow()));
                    };
            default ->
                    throw UsageErrors.of(
                            "Unknown algorithm '%s': expected pagerank, betweenness, components or communities"
                                    .formatted(name));
        };
    }

    boolean takes(String option) {
        return List.of(("labels types " + options).split(" ", -1)).contains(option);
    }

    String defaultProperty() {
        return switch (this) {
            case PAGE_RANK -> "pagerank";
            case BETWEENNESS -> "betweenness";
            default -> column;
        };
    }
}
