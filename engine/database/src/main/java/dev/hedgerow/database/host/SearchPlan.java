package dev.hedgerow.database.host;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.database.host.RowSearch.RankRequest;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schema.EmbeddedProperty;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.search.IndexOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the indexes that a search reads, and the source of the vector for each. */
final class SearchPlan {
    /** In place of the name of an index. */
    private static final String UNDECLARED = "\0";

    private final Schema schema;
    private final List<LabelRule> indexes;
    private final RankRequest request;
    private final Predicate<Optional<String>> hasModel;

    /** The requested labels and relationship types, with those of interfaces. */
    private final Set<String> labels = new LinkedHashSet<>();

    private final Set<String> types = new LinkedHashSet<>();
    private final List<Map<String, Object>> texts = new ArrayList<>();

    /** The vector indexes by their model. Scores are comparable only within one. */
    private final Map<Optional<String>, List<Map<String, Object>>> spaces = new LinkedHashMap<>();

    /** The embedded search text for each of {@link #spaces}, unless the request has a vector. */
    private final Map<Optional<String>, VectorValue> embedded = new HashMap<>();

    private final Set<String> vectorProperties = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private boolean isFiltered;
    private boolean usesRequestedModel;

    /**
     * @throws HedgerowException INVALID_REQUEST if there is nothing to search
     */
    SearchPlan(Schema schema, RankRequest request, Predicate<Optional<String>> hasModel) {
        this.schema = schema;
        this.request = request;
        this.hasModel = hasModel;
        request.types().forEach(this::select);
        indexes = indexes(schema);
        for (LabelRule index : indexes) {
            if (index.kind() == LabelRule.Kind.VECTOR_INDEX) {
                vectorProperties.addAll(index.properties());
            }
            if (!request.types().isEmpty() && !canHaveSelected(index)) {
                continue;
            }
            if (index.kind() == LabelRule.Kind.VECTOR_INDEX) {
                addVectors(index);
            } else if (request.weights().text() > 0 && !request.text().isEmpty()) {
                texts.add(target(index));
            }
        }
        requireUseful();
    }

    /** The declared search indexes, and one for each vector with {@code @embed} that has none. */
    static List<LabelRule> indexes(Schema schema) {
        var all = new ArrayList<>(Schemas.searchIndexes(schema));
        Stream.<EntityType>concat(schema.nodes().stream(), schema.edges().stream())
                .forEach(type -> {
                    for (Property property : type.properties()) {
                        var implied =
                                new LabelRule(
                                        UNDECLARED,
                                        LabelRule.Kind.VECTOR_INDEX,
                                        type instanceof NodeType,
                                        type.declaredName(),
                                        List.of(property.name()),
                                        "");
                        if (property.embedding().isPresent()
                                && all.stream().noneMatch(each -> covers(each, implied))) {
                            all.add(implied);
                        }
                    }
                });
        return all;
    }

    private static boolean covers(LabelRule index, LabelRule other) {
        return index.kind() == other.kind()
                && index.isOfNodes() == other.isOfNodes()
                && index.labels().contains(other.label())
                && index.properties().equals(other.properties());
    }

    private void select(String name) {
        if (schema.isOpen()) {
            labels.add(name);
            types.add(name);
        } else {
            RowSearch.named(schema, name)
                    .forEach(type ->
                            (type instanceof NodeType ? labels : types).add(type.declaredName()));
        }
    }

    /** A node of an open graph can have a selected label besides that of the index. */
    private boolean canHaveSelected(LabelRule index) {
        return (schema.isOpen() && index.isOfNodes())
                || !Collections.disjoint(index.labels(), index.isOfNodes() ? labels : types);
    }

    private Map<String, Object> target(LabelRule index) {
        boolean hasOthers =
                !request.types().isEmpty()
                        && !(index.isOfNodes() ? labels : types).containsAll(index.labels());
        isFiltered |= hasOthers;
        Object target =
                index.name().equals(UNDECLARED)
                        ? Map.of(
                                index.isOfNodes() ? "labels" : "types",
                                index.labels(),
                                "properties",
                                index.properties())
                        : index.name();
        return Map.of("target", target, "isFiltered", hasOthers);
    }

    private void addVectors(LabelRule index) {
        if (request.weights().vector() == 0) {
            return;
        }
        Optional<Property> property = property(index);
        String name = String.join("|", index.labels()) + "." + index.properties().getFirst();
        Optional<Property.Embed> embedding = embedding(index);
        Optional<String> model =
                embedding.isPresent() ? embedding.get().model() : request.meaning().model();
        int given = request.meaning().vector().size();
        if (given > 0) {
            String dimensions =
                    property.map(each ->
                                    String.valueOf(((ValueType.VectorOf) each.type()).dimensions()))
                            .orElseGet(() ->
                                    index.options()
                                            .settings()
                                            .getOrDefault(
                                                    IndexOptions.DIMENSIONS,
                                                    String.valueOf(given)));
            if (dimensions.equals(String.valueOf(given))) {
                spaces.computeIfAbsent(Optional.empty(), _ -> new ArrayList<>()).add(target(index));
            } else {
                warnings.add(
                        "%s was not searched: it has %s dimensions, but the vector has %d."
                                .formatted(name, dimensions, given));
            }
        } else if (embedding.isEmpty() && model.isEmpty()) {
            warnings.add(
                    name
                            + " was not searched: it has no @embed, so give a vector, or name its model.");
        } else if (embedding.isPresent() && !hasModel.test(model)) {
            warnings.add(
                    "%s was not searched: the server has no embedding model%s."
                            .formatted(name, model.map(each -> " '" + each + "'").orElse("")));
        } else {
            usesRequestedModel |= embedding.isEmpty();
            spaces.computeIfAbsent(model, _ -> new ArrayList<>()).add(target(index));
        }
    }

    /** The text and the model of an index's vectors. */
    private Optional<Property.Embed> embedding(LabelRule index) {
        return EmbeddedProperty.of(index)
                .map(each -> new Property.Embed(each.source(), each.model()))
                .or(() -> property(index).flatMap(Property::embedding));
    }

    /** The properties from which the vectors of an entity with these labels are computed. */
    Stream<String> embeddedTexts(boolean isNode, Set<String> names) {
        return indexes.stream()
                .filter(index ->
                        index.isOfNodes() == isNode
                                && index.kind() == LabelRule.Kind.VECTOR_INDEX
                                && !Collections.disjoint(index.labels(), names))
                .flatMap(index -> embedding(index).stream())
                .map(Property.Embed::source);
    }

    /**
     * Embeds the search text with each model. If one fails or is slow, the words are still
     * searched, unless the request depends on the model.
     *
     * @param embedder takes a model and a timeout
     */
    void embed(BiFunction<Optional<String>, Duration, float[]> embedder) {
        if (!request.meaning().vector().isEmpty()) {
            return;
        }
        boolean isOptional =
                !texts.isEmpty()
                        && !request.waitsForVectors()
                        && request.meaning().model().isEmpty();
        Duration timeout =
                request.timeout().dividedBy(isOptional ? 2L * Math.max(1, spaces.size()) : 1);
        for (Optional<String> model : List.copyOf(spaces.keySet())) {
            try {
                embedded.put(model, new VectorValue(embedder.apply(model, timeout)));
            } catch (HedgerowException e) {
                if (!isOptional) {
                    throw e;
                }
                spaces.remove(model);
                warnings.add("Semantic search was skipped. " + e.getMessage());
            }
        }
    }

    /** Empty in an open graph. */
    private Optional<Property> property(LabelRule index) {
        return typesNamed(index.label(), index.isOfNodes())
                .flatMap(type -> type.property(index.properties().getFirst()).stream())
                .findFirst();
    }

    private Stream<? extends EntityType> typesNamed(String name, boolean isOfNodes) {
        return schema.isOpen()
                ? Stream.empty()
                : isOfNodes ? schema.node(name).stream() : schema.edges(name).stream();
    }

    private void requireUseful() {
        String reasons = warnings.stream().map(each -> " " + each).collect(Collectors.joining());
        if (spaces.isEmpty() && !request.meaning().vector().isEmpty()) {
            throw invalid("No vector index matches the query vector." + reasons);
        }
        if (request.meaning().model().isPresent() && !usesRequestedModel) {
            throw invalid(
                    "Cannot use 'model' in this search: it applies only to vector indexes without @embed,"
                            + " and only if no vector is given.");
        }
        if (needsScan() && request.weights().text() == 0) {
            throw invalid(
                    "There is no index to search.%s A text weight of 0 requires a vector index."
                            .formatted(reasons));
        }
    }

    /** Whether no index can answer the request. */
    boolean needsScan() {
        return spaces.isEmpty() && texts.isEmpty();
    }

    TextScan scan(GraphVersion version, ResourceAccount account) {
        boolean takesAll = request.types().isEmpty();
        return new TextScan(
                version,
                label -> takesAll || labels.contains(label),
                type -> takesAll || types.contains(type),
                account);
    }

    void add(TextScan scan) {
        scan.targets().forEach(target -> texts.add(Map.of("target", target, "isFiltered", false)));
        warnings.addAll(scan.warnings());
    }

    private static HedgerowException invalid(String sentence) {
        return HedgerowException.of(Failure.INVALID_REQUEST, sentence);
    }

    /** The parameters of the query that describe the indexes. */
    Map<String, @Nullable Object> parameters() {
        var described = new ArrayList<Map<String, @Nullable Object>>();
        spaces.forEach((model, indexes) -> {
            var space =
                    new HashMap<String, @Nullable Object>(
                            Map.of("number", (long) described.size(), "indexes", indexes));
            space.put("vector", embedded.get(model));
            described.add(space);
        });
        return new HashMap<>(
                Map.of(
                        "texts",
                        texts,
                        "spaces",
                        described,
                        "labels",
                        List.copyOf(labels),
                        "types",
                        List.copyOf(types)));
    }

    /** Whether an index also has entities of other types than the requested ones. */
    boolean isFiltered() {
        return isFiltered;
    }

    boolean isSelected(EmbeddedProperty property) {
        return request.types().isEmpty() || property.covers(property.isOfNodes() ? labels : types);
    }

    Set<String> vectorProperties() {
        return vectorProperties;
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }
}
