package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.VectorMessage;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.KeyAttribute;
import dev.hedgerow.dynamodb.schema.Throughput;
import dev.hedgerow.dynamodb.schema.VectorSchema;
import dev.hedgerow.dynamodb.schema.VectorSchema.Distance;
import dev.hedgerow.dynamodb.schema.VectorSchema.SearchAttribute;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.kernel.ValueMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A vector index in a request, before validation. */
public final class VectorIndexRequest {
    private static final String ELEMENT_TYPE = "SearchSchemaElementType";
    private static final List<String> ELEMENT_TYPES = List.of("HASH", "INLINE_FILTER");
    private static final List<String> DISTANCES = List.of("COSINE", "DOT_PRODUCT", "EUCLIDEAN");

    private @Nullable String name;
    private @Nullable Attribute attribute;
    private @Nullable List<KeyMember> searchSchema;
    private @Nullable ProjectionRequest projection;
    private @Nullable Long dimensions;
    private @Nullable String distance;

    private record Attribute(@Nullable String name) {}

    static VectorIndexRequest read(JsonInput input) {
        var index = new VectorIndexRequest();
        input.structure(index::member);
        return index;
    }

    private void member(String member, JsonInput input) {
        switch (member) {
            case "IndexName" -> name = input.string();
            case "VectorAttribute" -> {
                var named = new String[1];
                input.structure((part, value) -> {
                    if (part.equals("AttributeName")) {
                        named[0] = value.string();
                    } else {
                        value.skip();
                    }
                });
                attribute = new Attribute(named[0]);
            }
            case "SearchSchema" -> searchSchema = KeyMember.list(input, ELEMENT_TYPE);
            case "Projection" -> projection = ProjectionRequest.read(input);
            case "Dimensions" -> dimensions = input.whole();
            case "DistanceFunction" -> distance = input.string();
            default -> UnsupportedSettings.check(member, input);
        }
    }

    public String name() {
        return SchemaValidation.require(name);
    }

    /** Records the problems of its members. */
    void check(ParameterValidation parameterValidation, String member) {
        checkName(parameterValidation, member);
        parameterValidation.notNull(member + "vectorAttribute", attribute);
        if (attribute != null) {
            String place = member + "vectorAttribute.attributeName";
            parameterValidation
                    .notNull(place, attribute.name())
                    .chars(place, attribute.name(), 1, Integer.MAX_VALUE);
        }
        parameterValidation.length(
                member + "searchSchema", searchSchema, 1, VectorSchema.FILTERS_MAX + 1);
        KeyMember.check(
                parameterValidation,
                member + "searchSchema",
                "searchSchemaElementType",
                searchSchema,
                ELEMENT_TYPES);
        ProjectionRequest.check(parameterValidation, member, projection);
        parameterValidation
                .notNull(member + "dimensions", dimensions)
                .atLeast(member + "dimensions", dimensions, 1)
                .notNull(member + "distanceFunction", distance)
                .oneOf(member + "distanceFunction", distance, DISTANCES);
    }

    void checkName(ParameterValidation parameterValidation, String member) {
        parameterValidation
                .notNull(member + "indexName", name)
                .nameInCharacters(member + "indexName", name, 3);
    }

    /**
     * Checks the vector indexes of a new table.
     *
     * @param names of its other indexes
     */
    static void checkAll(
            List<VectorIndexRequest> indexes,
            boolean onDemand,
            Map<String, Type> types,
            Set<String> names) {
        if (indexes.isEmpty()) {
            throw ErrorMessage.INDEXES_EMPTY.refusal("VectorIndexes");
        }
        if (!onDemand) {
            throw VectorMessage.ON_DEMAND.refusal();
        }
        for (VectorIndexRequest index : indexes) {
            index.check(types.keySet());
        }
        var checked = new ArrayList<IndexSchema>();
        for (VectorIndexRequest index : indexes) {
            if (!names.add(index.name())) {
                throw ErrorMessage.INDEX_TWICE.refusal(index.name());
            }
            index.checkBeside(checked, types.keySet());
            checked.add(index.schema(0, types, IndexSchema.State.ACTIVE));
        }
    }

    /**
     * Checks the definition for an on-demand table.
     *
     * @param defined the attributes that the request defines
     */
    public void check(Set<String> defined) {
        if (SchemaValidation.require(dimensions) > VectorSchema.DIMENSIONS_MAX) {
            throw VectorMessage.DIMENSIONS.refusal(VectorSchema.DIMENSIONS_MAX);
        }
        SchemaValidation.require(projection).projected();
        List<String> names = searched();
        if (!defined.containsAll(names)) {
            throw VectorMessage.SCHEMA_UNDEFINED.refusal();
        }
        List<KeyMember> schema = searchSchema == null ? List.of() : searchSchema;
        long hashes = schema.stream().filter(VectorIndexRequest::isHash).count();
        if (hashes > 1) {
            throw VectorMessage.SCHEMA_HASH.refusal(hashes);
        }
        if (schema.size() - hashes > VectorSchema.FILTERS_MAX) {
            throw VectorMessage.SCHEMA_FILTERS.refusal(
                    schema.size() - hashes, VectorSchema.FILTERS_MAX);
        }
        if (ValueMap.setOf(names).size() < names.size()) {
            throw VectorMessage.SCHEMA_TWICE.refusal();
        }
    }

    private static boolean isHash(KeyMember element) {
        return ELEMENT_TYPES.getFirst().equals(element.word());
    }

    /** The attributes that searches compare. */
    List<String> searched() {
        return searchSchema == null ? List.of() : KeyMember.names(searchSchema);
    }

    /**
     * Checks the definition against the others of the table.
     *
     * @param others the other vector indexes
     * @param defined all defined attributes
     */
    public void checkBeside(List<IndexSchema> others, Set<String> defined) {
        if (others.size() >= VectorSchema.INDEXES_MAX) {
            throw ErrorMessage.INDEXES_TOO_MANY.refusal("VectorIndex", VectorSchema.INDEXES_MAX);
        }
        String vector = SchemaValidation.require(SchemaValidation.require(attribute).name());
        for (IndexSchema other : others) {
            VectorSchema found = other.vector().orElseThrow();
            if (found.attribute().equals(vector)
                    && found.dimensions() != SchemaValidation.require(dimensions)) {
                throw VectorMessage.OTHER_DIMENSIONS.refusal(vector);
            }
        }
        if (defined.contains(vector)) {
            throw VectorMessage.ALSO_DEFINED.refusal(vector);
        }
    }

    public IndexSchema schema(int number, Map<String, Type> types, IndexSchema.State state) {
        List<KeyMember> schema = searchSchema == null ? List.of() : searchSchema;
        var vector =
                new VectorSchema(
                        SchemaValidation.require(SchemaValidation.require(attribute).name()),
                        Math.toIntExact(SchemaValidation.require(dimensions)),
                        Distance.valueOf(SchemaValidation.require(distance)),
                        schema.stream().map(element -> search(element, types)).toList());
        return new IndexSchema(
                name(),
                number,
                true,
                vector.keys(),
                SchemaValidation.require(projection).projected(),
                state,
                Throughput.ON_DEMAND,
                Optional.of(vector));
    }

    private static SearchAttribute search(KeyMember element, Map<String, Type> types) {
        String attribute = SchemaValidation.require(element.name());
        return new SearchAttribute(
                new KeyAttribute(attribute, SchemaValidation.require(types.get(attribute))),
                isHash(element));
    }
}
